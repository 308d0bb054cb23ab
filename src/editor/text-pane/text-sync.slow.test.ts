import { describe, expect, it } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { succeed } from "#src/core/util/result.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { openText } from "#tests/support/editor/text-sync.ts";

const sketch = "users 1k/s -> shop\nshop  ->  redis # hot keys\nshop -> postgres\n";
const sketched = editText(emptyDesign(), sketch).design;

function withNode(design: Design, id: string, fields: Partial<DesignNode>): Design {
  const node = design.nodes.get(id);
  if (node === undefined) throw new Error(`${id} isn't one of ${[...design.nodes.keys()]}`);
  return { ...design, nodes: new Map(design.nodes).set(id, { ...node, ...fields }) };
}

const renameShop = (design: Design) => succeed(withNode(design, "shop", { name: "Store" }));

describe("typing", () => {
  it("leaves no trace of half-typed names", async () => {
    const pane = await openText(emptyDesign());
    await pane.type(sketch);
    expect(pane.text()).toBe(sketch);
    expect([...pane.design().nodes.keys()]).toEqual([...sketched.nodes.keys()]);
  });

  it("makes one undo step per line, even if typing outruns the engine", async () => {
    const pane = await openText(emptyDesign());
    for (const char of "a -> b\nb -> c") pane.insert(char);
    await pane.sync.undo();
    expect([pane.text(), pane.design().nodes.size]).toEqual(["a -> b\n", 2]);
    await pane.sync.redo();
    expect([pane.text(), pane.editor.state.selection.main.head]).toEqual(["a -> b\nb -> c", 13]);
  });

  it("renames the other occurrences, and undoes them together", async () => {
    const pane = await openText(sketched);
    pane.select("-> ", "shop");
    await pane.type("web store");
    expect(pane.text()).toBe(sketch.replaceAll("shop", "web store"));
    expect(pane.design().nodes.get("shop")?.name).toBe("Web store");
    await pane.sync.undo();
    expect(pane.text()).toBe(sketch);
  });

  it("continues a rename at another occurrence on the same line", async () => {
    const pane = await openText(editText(emptyDesign(), "shop -> queue -> shop").design);
    pane.select("shop");
    await pane.type("ping");
    pane.select("-> shop", "ping");
    await pane.type("s");
    expect(pane.text()).toBe("shops -> queue -> shops");
  });

  it("keeps a component's position and style if its line is cut and pasted", async () => {
    const styled = withNode(sketched, "redis", { position: { x: 900, y: 900 }, highlight: "red" });
    const pane = await openText(styled);
    pane.select("", "shop  ->  redis # hot keys\n");
    pane.insert("");
    await pane.sync.flush();
    expect(pane.design().nodes.has("redis")).toBe(false);
    pane.select("postgres\n");
    await pane.type("\n");
    pane.insert("shop  ->  redis # hot keys\n");
    await pane.sync.flush();
    expect(pane.design().nodes.get("redis")).toEqual(styled.nodes.get("redis"));
  });

  it("changes neither side while an input method is composing", async () => {
    const pane = await openText(sketched);
    pane.editor.composing = true;
    pane.select("postgres\n");
    pane.session.run("Rename", renameShop, null);
    await pane.type("注文");
    expect([pane.text(), pane.design().nodes.size]).toEqual([`${sketch}注文`, 4]);
    pane.editor.composing = false;
    await pane.sync.flush();
    expect([pane.text().toLowerCase(), pane.design().nodes.size]).toEqual([
      `${sketch.replaceAll("shop", "store")}注文`,
      5,
    ]);
  });
});

describe("an invalid line", () => {
  async function openWithInvalidLine() {
    const pane = await openText(sketched);
    pane.select("", "postgres");
    pane.insert("");
    await pane.sync.endRun();
    return pane;
  }

  it("survives a canvas edit and reopening, and deletes nothing", async () => {
    const pane = await openWithInvalidLine();
    pane.session.run("Rename", renameShop, null);
    await pane.sync.close();
    const reopened = await openText(pane.design(), pane.session);
    await reopened.sync.flush();
    expect(reopened.text().toLowerCase()).toBe(sketch.replaceAll("shop", "store").replace("postgres", ""));
    expect(reopened.design().nodes.size).toBe(4);
  });

  it("is reverted without the previous step, if typing ended where it started", async () => {
    const pane = await openText(emptyDesign());
    await pane.type("api -> db\n");
    for (const prefix of ["-> d", "-> "]) {
      pane.select(prefix, prefix === "-> " ? "d" : "b");
      pane.insert("");
      await pane.sync.flush();
    }
    await pane.sync.undo();
    expect(pane.text()).toBe("api -> db\n");
  });

  it("is reverted by undo", async () => {
    const pane = await openWithInvalidLine();
    await pane.sync.undo();
    expect(pane.text()).toBe(sketch);
  });
});

describe("a collaborator's change", () => {
  it("leaves the cursor and the run as they are", async () => {
    const pane = await openText(sketched);
    pane.select("postgres\n");
    await pane.type("shop -> bil");
    pane.insert("l");
    const theirs = editText(pane.design(), `${sketch.replace("1k/s", "25k/s")}shop -> bil`).design;
    pane.session.applyRemoteChange(diffDesigns(pane.design(), theirs));
    await pane.type("ing");
    expect(pane.text()).toBe(`${sketch.replace("1k/s", "25k/s")}shop -> billing`);
    expect([...pane.design().nodes.keys()].at(-1)).toBe("billing");
  });

  it("stays if it moves the component that's being typed", async () => {
    const pane = await openText(sketched);
    pane.select("postgres\n");
    await pane.type("shop -> bill");
    const position = { x: 900, y: 900 };
    pane.session.applyRemoteChange(diffDesigns(pane.design(), withNode(pane.design(), "bill", { position })));
    await pane.type("ing");
    expect(pane.design().nodes.get("bill")).toMatchObject({ name: "Billing", position });
  });

  it("doesn't add its line at a cursor on the empty last line", async () => {
    const pane = await openText(sketched);
    pane.select("postgres\n");
    pane.session.applyRemoteChange(diffDesigns(sketched, editText(sketched, `${sketch}shop -> s3\n`).design));
    await pane.sync.flush();
    await pane.type("# mine");
    expect(pane.text()).toBe(`${sketch}shop -> s3\n# mine`);
  });
});
