import { expect, test } from "vitest";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { openFiles } from "#src/io/open-file.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { classifyPaste } from "./classify-paste.ts";
import { convertMermaid } from "./convert-mermaid.ts";

const engine: Pick<TextEngine, "showText"> = { showText: async (design) => showText(design) };
const chart = "flowchart LR\nA[Browser] --> B[API]";
const problemsIn = (text: string) => editText(emptyDesign(), text).view.problems.map((problem) => problem.text);

test.each([chart, `Here it is:\n\`\`\`mermaid\n${chart}\n\`\`\``, "A[Browser] --> B[API]"])(
  "converts %j",
  async (text) => {
    expect(classifyPaste(text)).toBe("mermaid");
    expect((await convertMermaid(text, engine)).text).toBe("Browser -> API");
  },
);

test("keeps a chart's groups, shapes, and labels", async () => {
  const { text } = await convertMermaid("graph TD\nsubgraph Backend\nA[API] -->|saves| B[(Orders)]\nend", engine);
  const { nodes, edges } = editText(emptyDesign(), text).design;
  expect(nodes.get("orders")).toMatchObject({ kind: "relational-database", parent: "backend" });
  expect([...edges.values()]).toMatchObject([{ name: "saves" }]);
});

test("says why a chart can't be converted", async () => {
  await expect(convertMermaid("gantt\ntitle Plan", engine)).rejects.toThrow("Only Mermaid flowcharts");
});

test.each([
  ["file", "services:\n  web:\n    image: nginx\n"],
  ["file", "@startuml\n[Web] --> [API]\n@enduml"],
  ["file", "digraph {\n  a -> b\n}"],
  ["design", printDesignFile(emptyDesign())],
  ["design", `Here it is:\n${printDesignFile(emptyDesign())}`],
  ["file", '// settings\n{ "port": 80 }'],
  ["text", '// prod\n"nodes" { a, b }'],
  ["text", "gantt"],
  ["text", "a --> b\nb -> [c, d]\n"],
])("classifies as %s: %j", (type, text) => expect(classifyPaste(text)).toBe(type));

test("leaves realistic sketches as they are", () => {
  const sketches = realisticDesigns.filter(({ fileName }) => fileName.endsWith(".txt"));
  expect(new Set(sketches.map(({ text }) => classifyPaste(text)))).toEqual(new Set(["text"]));
});

test.each([
  "flowchart LR",
  "A[Browser] --> b",
  'a -> B["My API"]',
  "a -> B[(Orders)]",
  "A((Fans))",
  "A(Fans)",
  "a -->|reads| b",
])("underlines %s", (text) => expect(problemsIn(text)).toContainEqual(expect.stringContaining("Mermaid")));

test.each(["a -> [b, c]", '"shard[0]" -> b', "[Web] -> [API]", "graph -> api(worker)"])("accepts %s", (text) => {
  expect(problemsIn(text)).toEqual([]);
});

test.each(["// prod\n", "/* prod\nusers -> api */ "])("detects a design file after %j", (comment) => {
  const text = comment + printDesignFile(sketchFrom("users 5/s -> api"));
  expect(classifyPaste(text)).toBe("design");
  for (const path of ["-", "a.line.txt"]) {
    const opened = openFiles([{ path, bytes: new TextEncoder().encode(text) }], {});
    expect(opened.ok && [...opened.value.design.nodes.keys()].sort()).toEqual(["api", "users"]);
  }
});

test.each([
  ["500 rps", '"500 rps"'],
  ["1.5k req/s", '"1.5k req/s"'],
  ["500 writes/s", "\\500 writes/s"],
])("converts the label %s to %s, which isn't unread input", async (label, written) => {
  const { text } = await convertMermaid(`graph LR\nA -->|${label}| B`, engine);
  expect(text).toBe(`A (service) -> B (service): ${written}`);
  expect(problemsIn(text)).toEqual([]);
  expect(findUnread(editText(emptyDesign(), text).design)).toBeNull();
});
