import * as fc from "fast-check";
import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { loadKindPage } from "#src/editor/shared/load-kind-page.ts";
import { conformanceRules, type KindFolder } from "#tests/support/components/conformance.ts";
import { checkCost } from "#tests/support/components/cost-conformance.ts";
import { invalidKind } from "#tests/support/components/invalid-kind.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { catalog, kindDirectory } from "./catalog.ts";

const fileContents = import.meta.glob<string>("./*/*", { query: "?raw", import: "default", eager: true });
const definitions = import.meta.glob<ComponentKind>("./*/definition.ts", { import: "default", eager: true });

const filesByFolder = new Map<string, string[]>();
for (const path of Object.keys(fileContents)) {
  const [, folder = "", file = ""] = path.split("/");
  filesByFolder.set(folder, [...(filesByFolder.get(folder) ?? []), file]);
}

function loadKindFolder(name: string): KindFolder {
  const kind = definitions[`./${name}/definition.ts`];
  const Icon = kindIcons.get(name);
  if (kind === undefined || Icon === undefined)
    throw new Error(`Add definition.ts and icon.svg to component-library/${name}.`);
  return {
    name,
    files: filesByFolder.get(name) ?? [],
    readme: fileContents[`./${name}/README.md`] ?? "",
    test: fileContents[`./${name}/${name}.test.ts`] ?? "",
    icon: fileContents[`./${name}/icon.svg`] ?? "",
    renderedIcon: renderToStaticMarkup(createElement(Icon, { size: 20 })),
    kind,
  };
}

const folders = [...filesByFolder.keys()].sort();

describe.each(folders)("%s", (name) => {
  test.each(conformanceRules)("$name", ({ check }) => {
    expect(check(loadKindFolder(name))).toEqual([]);
  });

  test("either rejects the settings or has a finite latency, for any input that the form allows", async () => {
    const { kind } = loadKindFolder(name);
    await fc.assert(
      fc.property(arbitrarySettings(kind.form), (raw) => {
        if (kind.check(raw).length > 0) return;
        const serving = kind.serving(raw);
        const ratio = kind.hitRatio(raw);
        const { units, unitsNeeded } = kind.reliability(raw);
        expect(kind.check(JSON.parse(JSON.stringify(kind.resolve(raw))))).toEqual([]);
        expect(kind.caption(raw)).not.toBe("");
        expect(checkCost(kind, raw)).toEqual([]);
        expect(units).toBeGreaterThanOrEqual(unitsNeeded);
        if (ratio !== null) expect(ratio >= 0 && ratio <= 1).toBe(true);
        if (serving === null) return;
        expect(Number.isFinite(serving.latencyMs)).toBe(true);
        expect(serving.latencyMs).toBeGreaterThanOrEqual(serviceTimeMs(serving) * (1 - 1e-5));
      }),
      { seed: 1, numRuns: bySize({ small: 25, full: 100 }) },
    );
  });
});

function arbitrarySettings(form: readonly SettingField[]): fc.Arbitrary<Record<string, unknown>> {
  return fc.record(Object.fromEntries(form.map((field) => [field.name, arbitrarySettingValue(field)])), {
    requiredKeys: [],
  });
}

function arbitrarySettingValue(field: SettingField): fc.Arbitrary<unknown> {
  const bounds = { min: field.minimum ?? 0, max: field.maximum ?? 1, noNaN: true };
  switch (field.input) {
    case "number":
      return field.optional ? fc.option(fc.double(bounds)) : fc.double(bounds);
    case "integer": {
      const integer = fc.double(bounds).map(Math.round);
      return field.optional ? fc.option(integer) : integer;
    }
    case "choice":
      return fc.constantFrom(...(field.choices ?? []).map((option) => option.value));
    case "switch":
      return fc.boolean();
    case "distribution":
      return fc.constantFrom(null, "log-normal", "uniform");
    case "text":
      return fc.string({ maxLength: 20 });
  }
}

describe("conformance suite", () => {
  test("covers every component type in the catalog (at least 22) with at least 10 rules", () => {
    expect(folders.length).toBeGreaterThanOrEqual(22);
    expect([...catalog.keys()].sort()).toEqual(folders);
    expect([...kindIcons.keys()].filter((key) => !key.includes("/")).sort()).toEqual(folders);
    expect(conformanceRules.length).toBeGreaterThanOrEqual(10);
  });

  test.each(conformanceRules)("rejects the invalid fixture: $name", ({ check }) => {
    expect(check(invalidKind)).not.toEqual([]);
  });

  test("keeps the invalid fixture out of the catalog", () => expect(catalog.has("bad-kind")).toBe(false));
});

describe("kindDirectory", () => {
  test("handles known and unknown component types", () => {
    expect(kindDirectory.has("service")).toBe(true);
    expect(kindDirectory.has("constructor")).toBe(false);
    expect(kindDirectory.isContainer("region")).toBe(true);
    expect(kindDirectory.isContainer("no-such-kind")).toBe(false);
    expect(kindDirectory.checkSettings("service", { instances: 0 })[0]?.path).toEqual(["instances"]);
    expect([...catalog.keys()][0]).toBe("api-gateway");
  });

  test("loads the README of a component type, or null if the type is unknown", async () => {
    expect(await loadKindPage("cache")).toContain("# Cache");
    expect(await loadKindPage("no-such-kind")).toBeNull();
  });
});
