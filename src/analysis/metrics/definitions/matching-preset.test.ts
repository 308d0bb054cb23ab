import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { presetOf, presetsInMode } from "#src/core/component-api/matching-preset.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { settingAssumptions } from "./assumptions.ts";

const kindOf = (id: string): ComponentKind => {
  const kind = catalog.get(id);
  if (kind === undefined) throw new Error(`Unknown component type ${id}`);
  return kind;
};

test("presetOf recognizes every preset from its settings and name", () => {
  for (const kind of catalog.values()) {
    for (const { title, settings } of kind.presets) {
      if (Object.keys(settings).length === 0) continue;
      const node: DesignNode = { id: "n", kind: kind.id, name: title, settings: settings as Settings };
      expect(presetOf(node, kind)?.settings, `${kind.id}: ${title}`).toEqual(settings);
    }
  }
});

const kind = kindOf("queue");
const tasks = kind.presets.find(({ title }) => title === "Google Cloud Tasks")?.settings as Settings;

test("presetOf stops matching if a preset value is changed, but not if a setting is added", () => {
  const titleOf = (settings: Settings) => presetOf({ id: "n", kind: "queue", settings }, kind)?.title;
  expect(titleOf(tasks)).toBe("Google Cloud Tasks");
  expect(titleOf({ ...tasks, variability: 0 })).toBe("Google Cloud Tasks");
  expect(titleOf({ ...tasks, retentionHours: 24 })).toBeUndefined();
  expect(presetOf({ id: "n", kind: "queue" }, kind)).toBeNull();
});

test("settingAssumptions attributes a preset's value to the preset and its source", () => {
  const node: DesignNode = { id: "n", kind: "queue", settings: { ...tasks, instances: 2 } };
  const sources = settingAssumptions(node, kind, ["instances", "capacityPerSecond"]).map(({ source }) => source);
  expect(sources[0]).toBe("set in this design");
  expect(sources[1]).toMatch(/^Google Cloud Tasks: Google Cloud Tasks dispatches 500 .*, 2026-12$/);
});

test("presetOf doesn't mistake an edited preset for a smaller one with an equal value", () => {
  const provider = kindOf("notification-provider");
  const fcm = provider.presets.find(({ title }) => title.startsWith("Firebase"))?.settings as Settings;
  const edited = presetOf({ id: "n", kind: provider.id, settings: { ...fcm, rateLimitPerSecond: 500 } }, provider);
  expect(edited).toBeNull();
});

test("the on-demand preset doesn't describe a provisioned table", () => {
  const titlesOf = (settings: Settings) =>
    presetsInMode({ id: "n", kind: "key-value-store", settings }, kindOf("key-value-store")).map(({ title }) => title);
  expect(titlesOf({ managedService: "dynamodb" })).toContain("DynamoDB, on demand");
  expect(titlesOf({ managedService: "dynamodb", readUnits: 500 })).not.toContain("DynamoDB, on demand");
});
