import { expect, test } from "vitest";
import { parseYaml } from "./parse-yaml.ts";
import { ReadBudget } from "./read-budget.ts";
import { nodeAt, textAt, textsAt } from "./yaml-node.ts";

const parse = (text: string) => parseYaml({ path: "a.yaml", text }, new ReadBudget());

test("keeps the spelling of scalars, and starts a value's lines at its key", () => {
  const [, root] = parse("a: 1\n---\nweb:\n  ports: [22:22, no, 1.10]\n  user: ~\n\nnext: 1");
  expect(textsAt(root, "web", "ports")).toEqual(["22:22", "no", "1.10"]);
  expect(textAt(root, "web", "user")).toBeUndefined();
  expect(nodeAt(root, "web")?.at).toEqual({ file: "a.yaml", line: 3, endLine: 5 });
});

test("gives a mapping's own keys and earlier merges priority", () => {
  const [root] = parse("a: &a {x: a, y: a}\nb: &b {y: b, z: b}\nc:\n  x: c\n  <<: [*a, *b]");
  expect(["x", "y", "z"].map((key) => textAt(root, "c", key))).toEqual(["c", "a", "b"]);
});

test("accepts a quoted value whose last line isn't indented, as Docker and Kubernetes do", () => {
  const [root] = parse("a:\n  b: '[\n    1\n  ]'\nc: 2");
  expect([textAt(root, "a", "b"), nodeAt(root, "c")?.at.line]).toEqual(["[ 1 ]", 5]);
});

test("accepts hundreds of aliases to one anchor", () => {
  const services = Array.from({ length: 300 }, (_, index) => `s${index}: {<<: *a}`);
  expect(textAt(parse(`a: &a {image: x}\n${services.join("\n")}`)[0], "s299", "image")).toBe("x");
});

const levels = (count: number, line: (previous: string) => string) =>
  ["a0: &a0 [x]", ...Array.from({ length: count }, (_, i) => `a${i + 1}: &a${i + 1} ${line(`*a${i}`)}`)].join("\n");

test.each([
  ["exponential aliases", levels(30, (alias) => `[${alias}, ${alias}, ${alias}]`), /too large after/],
  ["a long chain of aliases", levels(500, (alias) => `[${alias}]`), /nested too deeply/],
  ["an alias inside its own anchor", "a: &a [*a]", /isn't defined above/],
  ["deep brackets", "[".repeat(100_000), /more than 64 levels/],
  ["deep sequences", "- ".repeat(100_000), /more than 64 levels/],
])("rejects %s", (_, text, message) => {
  expect(() => parse(text)).toThrow(message);
});
