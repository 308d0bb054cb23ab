import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { restoreValue, setExactValue, userValueOf } from "./user-value.ts";

const [id, key] = ["a", "capacityPerSecond"];
const input = { of: "node", id, setting: key } as const;
const preset = catalog.get("external-api")?.presets.find(({ settings }) => key in settings)?.settings ?? {};

function designOf(result: CommandResult): Design {
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

test.each<[string, Partial<DesignNode>]>([
  ["a default", {}],
  ["a preset's value", { settings: preset as Settings }],
  ["a guess", { settings: { [key]: 70 }, guessed: { [key]: "product" } }],
  ["a fitted value", { settings: { [key]: 70 }, calibrated: { [key]: 70 } }],
])("entering %s unchanged makes it exact, and clearing restores it", (_, fields) => {
  const original = { id, kind: "external-api", ...fields };
  const design = { ...emptyDesign("Design"), nodes: new Map([[id, original]]) };
  const value = Number(kinds.numberOf("external-api", original.settings ?? {}, key));
  expect(preset).toHaveProperty(key);
  expect(userValueOf(design, catalog, input)).toBeUndefined();
  const exact = designOf(setExactValue(design, { id, key, value, kinds, catalog }));
  expect(userValueOf(exact, catalog, input)).toBe(value);
  const changed = designOf(setExactValue(exact, { id, key, value: value + 1, kinds, catalog }));
  expect(changed.nodes.get(id)?.ranges).toBeUndefined();
  for (const each of [exact, changed])
    expect(designOf(restoreValue(each, { id, key, kinds, original })).nodes.get(id)).toEqual(original);
});

test("entering the default MTBF keeps common-cause failures, and clearing restores the node", () => {
  const original = { id, kind: "service" };
  const design = { ...emptyDesign("Design"), nodes: new Map([[id, original]]) };
  const args = { id, key: "mtbfHours", value: 4380, kinds, catalog, original };
  const exact = designOf(setExactValue(design, args));
  expect(kinds.numberOf("service", exact.nodes.get(id)?.settings, "commonCauseShare")).toBe(0.1);
  expect(designOf(restoreValue(exact, args)).nodes.get(id)).toEqual(original);
});
