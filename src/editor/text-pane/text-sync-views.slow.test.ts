import { describe, expect, it } from "vitest";
import { createView } from "#src/analysis/appearance/views/create-view.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById } from "#src/core/util/collections.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { openText } from "#tests/support/editor/text-sync.ts";

const model = "shop -> redis\nbackend { mailer }\njourney Buy: writes 5/s { fans -> shop }\n";
const [dataLine, buyLine] = ["view Data { shop, redis }", "view Buying { journey Buy }"];
const typed = editText(emptyDesign(), `${model}${dataLine}\n${buyLine}`).design;
const withViews = (...views: View[]): Design => ({ ...typed, views: indexById(views) });
const data: View = {
  ...createView(withViews(), { name: "Data", members: ["shop", "redis"] }),
  annotations: [{ id: "note", type: "note", text: "Hot", position: { x: 0, y: 400 } }],
};
const buying: View = { id: "buying", name: "Buying", journey: "buy" };
const design = withViews(data, buying);

async function openData() {
  const pane = await openText(design);
  pane.session.openView(data);
  return { ...pane, view: () => pane.session.getDiagram().shown?.view };
}

describe("a canvas edit", () => {
  it.each([
    ["renames", [{ ...data, name: "A, B" }, buying], `view "A, B" { Shop, Redis }\n${buyLine}`],
    ["shrinks", [{ ...data, members: ["redis"] }, buying], `view Data { Redis }\n${buyLine}`],
    ["deletes", [buying], buyLine],
    ["moves", [buying, data], `${buyLine}\nview Data { Shop, Redis }`],
    ["adds", [data, buying, { id: "b", group: "backend" }], `${dataLine}\n${buyLine}\nview b { Mailer }`],
  ])("%s a view in the text", (_, views, lines) => {
    expect(showText(withViews(...views)).text).toBe(model + lines);
  });

  it("renames and deletes members, and quotes a group that looks like a view", async () => {
    const { session, sync, text } = await openText(design);
    session.run("Rename", renameNode, { id: "shop", name: "Store" });
    session.run("Rename", renameNode, { id: "backend", name: "View layer" });
    session.run("Delete", removeItems, { ids: ["redis"], children: "lift" });
    await sync.flush();
    expect(text()).toContain("view Data { Store }");
    expect(text()).toContain('"View layer"');
  });

  it("updates the views of an export", () => {
    const text = { lines: writeTextSyntax(design).split("\n") };
    expect(showText({ ...withViews(buying), text }).text).toBe(writeTextSyntax(withViews(buying)));
  });
});

describe("typing in an open view", () => {
  it("keeps the view's ID, layout, and annotations if its line changes", async () => {
    const pane = await openData();
    pane.select("view ", "Data");
    pane.insert("");
    await pane.sync.flush();
    await pane.type("Buying 2");
    pane.select("shop, redis");
    await pane.type(", mailer");
    expect(pane.view()).toEqual({ ...data, name: "Buying 2", members: ["shop", "redis", "mailer"] });
    expect(pane.design().nodes).toEqual(design.nodes);
  });

  it.each(["{", "}"])("keeps the view while its %s is missing", async (brace) => {
    const pane = await openData();
    pane.select(dataLine.slice(0, dataLine.indexOf(brace)), brace);
    await pane.type(" ");
    expect(pane.view()).toEqual(data);
  });

  it("follows a renamed component and journey", async () => {
    const pane = await openData();
    pane.select("", "shop");
    await pane.type("store");
    pane.select("journey ", "Buy");
    await pane.type("Pay");
    expect(pane.design().views).toEqual(design.views);
    expect(pane.text()).toContain("view Data { Store, Redis }\nview Buying { journey Pay }");
  });

  it("adds new components to the view, and moves nothing", async () => {
    const pane = await openData();
    pane.select("shop -> redis");
    await pane.type("\nshop -> kafka\nshop -> s3");
    expect(pane.text()).toContain("view Data { Shop, Redis, Kafka, Amazon S3 }");
    expect(pane.view()?.nodes?.slice(0, 2)).toEqual(data.nodes);
    for (const { id, position } of design.nodes.values())
      expect(pane.design().nodes.get(id)?.position).toEqual(position);
    await pane.sync.undo();
    expect(pane.view()?.members).toEqual(["shop", "redis", "kafka"]);
  });

  it.each(["shop -> kafka", "kafka"])("saves an unsaved view if %s is typed on the last line", async (line) => {
    const pane = await openText(editText(emptyDesign(), "shop -> redis\n").design);
    pane.session.openView(createView(pane.design(), { name: "Near", members: ["shop"] }));
    pane.select("redis\n");
    await pane.type(line);
    expect(pane.text().split("\n").filter(Boolean).sort()).toEqual([
      line,
      "shop -> redis",
      "view Near { Shop, Kafka }",
    ]);
    expect(pane.session.getDiagram().shown?.view.members).toEqual(["shop", "kafka"]);
  });
});

it("keeps a view's group until its list is edited", async () => {
  const view = { id: "b", name: "Inside", group: "backend" };
  const pane = await openText(withViews(view));
  pane.select("shop -> redis");
  await pane.type(", mailer");
  expect(pane.design().views.get("b")).toEqual(view);
  pane.select("{ Mailer, ", "Shop");
  await pane.type("fans");
  expect(pane.design().views.get("b")).toEqual({ id: "b", name: "Inside", members: ["mailer", "fans"] });
});
