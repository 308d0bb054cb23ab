import { describe, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { identifyFile } from "../files/identify-file.ts";
import { editText, showText } from "../live-text/live-text.ts";
import { parsePastedText } from "./parse-pasted-text.ts";
import { writeTextSyntax } from "./write-text-syntax.ts";

const typed = (text: string): Design => editText(emptyDesign(), text).design;
const namesIn = ({ nodes, edges }: Design) => [...nodes.values(), ...edges.values()].flatMap(({ name }) => name ?? []);

describe.each([" # ", " // ", "//"])("the mark %j", (mark) => {
  test.each([
    "§todo\napi -> redis",
    "api -> redis§then -> kafka, s3",
    "api -> redis: timeout 2s§slow",
    "api -> redis: call order: 1§first",
    "design (3 zones)§why\napi -> redis",
    "api -> redis\nview A {§a -> b\n  api§hot, busy\n}",
    "journey Buy: writes 5 rps {§why\n  api -> redis§hot\n}",
  ])("starts a comment in %j", (template) => {
    const { design, view } = editText(emptyDesign(), template.replaceAll("§", mark));
    expect([namesIn(design), view.problems]).toEqual([["API", "Redis"], []]);
  });

  test("doesn't keep a file or a paste from being a sketch", () => {
    const text = `${mark}This is the first draft of our shop.\n${mark}x = f(y)\napi -> redis`;
    const read = identifyFile({ path: "-", bytes: new TextEncoder().encode(text) }).open();
    expect(read.ok && [namesIn(read.value), read.notes]).toEqual([["API", "Redis"], []]);
    expect(parsePastedText(text)?.nodes).toHaveLength(2);
  });

  test("survives in a name and a label", () => {
    const design = typed("api -> redis");
    const nodes = mapValues(design.nodes, (node) => ({ ...node, name: `${node.name}${mark}EU` }));
    const edges = mapValues(design.edges, (edge) => ({ ...edge, name: `one${mark}two` }));
    const renamed = { ...design, nodes, edges };
    for (const text of [showText(renamed).text, writeTextSyntax(renamed)])
      expect(namesIn(typed(text))).toEqual(namesIn(renamed));
  });
});

test.each(["https://example.org/a//b", "s3://logs", "file:///srv", "GET /a//b"])("%s has no comment", (url) => {
  expect(namesIn(typed(`api -> redis: ${url} // why`))).toEqual(["API", "Redis", url]);
});
