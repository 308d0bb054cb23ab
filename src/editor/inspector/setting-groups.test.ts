import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Settings } from "#src/core/design/document.ts";
import { groupSettings, mainSettingsOf, searchSettings, summarizeSettings } from "./setting-groups.ts";

test.each([...catalog.values()].filter(({ form }) => form.length > 0))(
  "$id shows at most 12 settings first, and each of the others in one group",
  (kind) => {
    for (const settings of [{}, ...kind.presets.map((preset) => preset.settings as Settings)]) {
      const first = mainSettingsOf(kind, settings);
      expect(first.length).toBeGreaterThan(0);
      expect(first.length).toBeLessThanOrEqual(12);
      const folded = [...groupSettings(kind.form, first).values()].flat().map(({ name }) => name);
      expect([...first, ...folded].sort()).toEqual(kind.form.map(({ name }) => name).sort());
    }
  },
);

test("a minimum is listed once", () => {
  for (const kind of [...catalog.values()].filter(({ form }) => form.some(({ name }) => name === "minInstances"))) {
    const names = mainSettingsOf(kind, { minInstances: 3 });
    expect(names).toEqual([...new Set(names)]);
  }
});

test("searchSettings finds a setting by its title or file key, before those whose help mentions it", () => {
  const search = (query: string) => searchSettings(catalog.get("service")?.form ?? [], query).map(({ name }) => name);
  expect([search("Repair time")[0], search("mttr")[0]]).toEqual(["mttrMinutes", "mttrMinutes"]);
  expect(search("capacity")[0]).toBe("capacityPerSecond");
  expect(search("(((")).toEqual([]);
});

test.each(["stampede", "mutex", "single flight"])("a search for %s finds request coalescing", (query) => {
  const found = searchSettings(catalog.get("cache")?.form ?? [], query);
  expect(found[0]?.name).toBe("coalesceMisses");
});

test("summarizeSettings lists the values that are set, or else the settings", () => {
  const fields =
    catalog.get("service")?.form.filter(({ name }) => name === "mttrMinutes" || name === "mtbfHours") ?? [];
  expect(summarizeSettings(fields, { mttrMinutes: 5, instances: 3 })).toBe("Mean time to repair: 5 min");
  expect(summarizeSettings(fields, {})).toBe("Mean time between failures, mean time to repair");
  const store = catalog.get("key-value-store")?.form ?? [];
  expect(summarizeSettings(store, { managedService: "dynamodb" })).toBe("Managed service: Amazon DynamoDB");
});
