import { describe, expect, it } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { succeed } from "#src/core/util/result.ts";
import { createImportDraft } from "./import-draft.ts";
import type { ChosenFile, FileOutcome, ImportEngine, ImportRequests, SourceSummary } from "./import-engine.ts";

const fileAt = (path: string): ChosenFile => ({ path, file: new File([""], path) });
const summaryOf = (...paths: string[]): SourceSummary => ({
  formats: [],
  paths,
  pages: undefined,
  matchesOpenDesign: false,
});

type RequestOf<Name extends keyof ImportRequests> = Parameters<ImportRequests[Name]>[0];

function setUp(read: (paths: readonly string[]) => readonly FileOutcome[] = () => []) {
  const builds: RequestOf<"build">[] = [];
  const open: { design: Design | null } = { design: null };
  const call = async (name: string, request: RequestOf<"build"> & RequestOf<"read">) => {
    if (name === "read") return succeed(read(request.files.map(({ path }) => path)));
    builds.push(request);
    return succeed(succeed({ design: request.base ?? emptyDesign(String(request.choices.readsPerSecond)) }));
  };
  const draft = createImportDraft({
    engine: { call, dispose() {} } as unknown as ImportEngine,
    files: [fileAt("compose.yaml")],
    summary: summaryOf("compose.yaml"),
    notice: null,
    openDesign: () => open.design,
    redrawImage: async ({ data }) => (data === "svg" ? "png" : null),
  });
  return { draft, builds, open };
}

describe("an import draft", () => {
  it("finishes with the last keystroke, without building each one", async () => {
    const { draft, builds } = setUp();
    for (const rate of [1, 10, 100, 1000]) draft.setAmount("readsPerSecond", rate);
    expect((await draft.finish())?.design.name).toBe("1000");
    expect(builds).toHaveLength(1);
  });

  it("builds with the images of an added file that the browser can redraw", async () => {
    const imagesToRedraw = ["svg", "broken"].map((data) => ({ data, side: 256, maxBytes: 5000 }));
    const { draft, builds } = setUp((paths) => [
      { type: "graph", summary: { ...summaryOf(...paths), imagesToRedraw } },
    ]);
    draft.addFiles([fileAt("shop.drawio")], null);
    await draft.finish();
    expect(builds.at(-1)?.redrawn).toEqual(new Map([["svg", "png"]]));
  });

  it("drops the answers that a new rate outdates, and finishes with the selected answer", async () => {
    const { draft, builds } = setUp();
    const answerTo = (id: string) => ({ question: { id, type: "entry", question: "" }, label: "", text: id }) as const;
    draft.setGiven([answerTo("senders"), answerTo("entry:users")]);
    draft.setAmount("ratePerSecond", 50);
    draft.store.setState({ selected: answerTo("entry:admins") });
    await draft.finish();
    expect(builds.at(-1)?.choices.statements).toEqual(["entry:users", "entry:admins"]);
  });

  it("updates the open design as it is on confirmation, so that other people's edits survive", async () => {
    const { draft, open } = setUp();
    open.design = emptyDesign("Before");
    draft.setUpdate(true);
    await draft.finish();
    open.design = emptyDesign("Edited by a guest");
    expect((await draft.finish())?.design.name).toBe("Edited by a guest");
  });

  it("keeps the earlier files if an added file is broken", async () => {
    const problem = { code: "syntax", path: "$", message: "Tabs aren't allowed.", expected: "YAML", line: 4 } as const;
    const { draft } = setUp((paths) =>
      paths.includes("broken.yaml")
        ? [{ type: "error", path: "broken.yaml", problems: [problem] }]
        : [{ type: "graph", summary: summaryOf(...paths) }],
    );
    draft.addFiles([fileAt("broken.yaml")], null);
    await draft.finish();
    expect(draft.store.getState().notice).toBe("broken.yaml, line 4: Tabs aren't allowed.");
    draft.addFiles([fileAt(".env")], null);
    await draft.finish();
    expect(draft.store.getState()).toMatchObject({ notice: null, summary: { paths: ["compose.yaml", ".env"] } });
  });

  it("reports an added file that nothing uses", async () => {
    const { draft } = setUp(() => [{ type: "graph", summary: summaryOf("compose.yaml") }]);
    draft.addFiles([fileAt("notes.txt")], null);
    await draft.finish();
    expect(draft.store.getState().notice).toMatch(/^"notes.txt" wasn't added/);
  });

  it("gives no design if it's closed while finishing", async () => {
    const { draft } = setUp();
    await draft.finish();
    const finished = draft.finish();
    draft.close();
    expect(await finished).toBeNull();
  });
});
