import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { isAutoSized, withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { instanceCountSettings } from "#src/analysis/compile/instance-count-settings.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { sketchFrom } from "../support/sketches.ts";

function withCount(design: Design, count: number): Design {
  const [node, kind] = [design.nodes.get("api"), catalog.get("service")];
  if (node === undefined || kind === undefined) throw new Error("The sketch has no API");
  const edit = { nodeSettings: { api: instanceCountSettings(node, kind, count) } };
  const edited = applyEdit(design, { edit, kinds: kindDirectory });
  if (!edited.ok) throw new Error(edited.problem.message);
  return edited.value;
}

const countOf = (design: Design) => withAutoSizes(design, catalog).nodes.get("api")?.settings?.["instances"];

test("an auto count keeps its minimum at low load, and still follows a higher load", () => {
  const [quiet, busy] = [sketchFrom("Users 10/s -> API"), sketchFrom("Users 50k/s -> API")];
  expect(countOf(withCount(quiet, 5))).toBe(5);
  expect(countOf(busy)).toBeGreaterThan(5);
  expect(countOf(withCount(busy, 5))).toBe(countOf(busy));
});

test("the minimum applies to a design that's already sized", () => {
  expect(countOf(withCount(withAutoSizes(sketchFrom("Users 10/s -> API"), catalog), 5))).toBe(5);
});

test.each([
  ["API x2", { instances: 8 }],
  ["API x2-6", { minInstances: 8, maxInstances: 8 }],
  ["API x2-20", { minInstances: 8, maxInstances: 20 }],
])("gives %s at least 8 instances", (api, settings) => {
  expect(withCount(sketchFrom(`Users 10/s -> ${api}`), 8).nodes.get("api")?.settings).toMatchObject(settings);
});

test("a text export keeps the minimum and the auto count", () => {
  const reread = sketchFrom(writeTextSyntax(withCount(sketchFrom("Users 10/s -> API"), 5)));
  expect(reread.nodes.get("api")?.settings).not.toHaveProperty("instances");
  expect(countOf(reread)).toBe(5);
});

test("every component type that can be auto-sized stays so with a minimum", () => {
  for (const kind of catalog.values()) {
    for (const { settings } of [{ settings: {} }, ...kind.presets]) {
      const node = { id: "a", kind: kind.id, settings, guessed: { instances: "preset" } };
      if (!isAutoSized(node, kind)) continue;
      const raised = { ...node, settings: { ...settings, ...instanceCountSettings(node, kind, 7) } };
      expect(isAutoSized(raised, kind), kind.id).toBe(true);
    }
  }
});
