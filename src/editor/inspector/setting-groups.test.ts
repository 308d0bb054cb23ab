import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { groupSettings, keySettingsOf, summarizeSettings } from "./setting-groups.ts";

test.each([...catalog.values()].filter(({ form }) => form.length > 0))(
  "$id shows one to five settings first, and each of the others in one group",
  (kind) => {
    const first = keySettingsOf(kind);
    expect(first.length).toBeGreaterThan(0);
    expect(first.length).toBeLessThanOrEqual(5);
    const folded = [...groupSettings(kind.form, first).values()].flat().map(({ name }) => name);
    expect([...first, ...folded].sort()).toEqual(kind.form.map(({ name }) => name).sort());
  },
);

test("summarizeSettings lists the values that are set, or else the settings", () => {
  const fields =
    catalog.get("service")?.form.filter(({ name }) => name === "mttrMinutes" || name === "mtbfHours") ?? [];
  expect(summarizeSettings(fields, { mttrMinutes: 5, instances: 3 })).toBe("Mean time to repair: 5 min");
  expect(summarizeSettings(fields, {})).toBe("Mean time between failures, mean time to repair");
});
