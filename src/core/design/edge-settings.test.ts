import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { circuitBreakerDefaults, circuitBreakerSchema } from "./circuit-breaker.ts";
import { edgeSettingFields, edgeSettingsOf, edgeSettingsSchema } from "./edge-settings.ts";
import { structureOf } from "./schema-walk.ts";

describe("edge settings", () => {
  const structure = structureOf(edgeSettingsSchema, {});
  const keys = structure.type === "record" ? Object.keys(structure.entries) : [];

  test("the schema and the form have the same settings", () => {
    expect(edgeSettingFields.map((field) => field.name).sort()).toEqual([...keys].sort());
  });

  test.each(edgeSettingFields.map((field) => [field.name, field] as const))(
    "%s has a title, help text, a source, and a valid default",
    (name, field) => {
      expect(field.title).toMatch(/^[A-Z]/);
      expect(field.help).toMatch(/\.$/);
      expect(field.source.text).not.toBe("");
      if (field.source.confidence !== "definition") expect(field.source.date).toMatch(/^\d{4}(-\d{2})?$/);
      if (field.defaultValue !== null) expect(v.is(edgeSettingsSchema, { [name]: field.defaultValue })).toBe(true);
      else expect(field.optional).toBe(true);
      for (const choice of field.choices ?? []) expect(v.is(edgeSettingsSchema, { [name]: choice.value })).toBe(true);
      expect(v.is(edgeSettingsSchema, { [name]: -1 })).toBe(false);
      expect(v.is(edgeSettingsSchema, { [name]: Number.NaN })).toBe(false);
    },
  );

  test("circuitBreaker accepts a boolean or an options object", () => {
    expect(v.is(circuitBreakerSchema, circuitBreakerDefaults)).toBe(true);
    for (const circuitBreaker of [true, false, {}, { openMs: 100 }]) {
      const edge = { id: "e", source: "a", target: "b", settings: { circuitBreaker } };
      expect(edgeSettingsOf(edge)).toEqual({ circuitBreaker });
    }
    expect(() => edgeSettingsOf({ id: "e", source: "a", target: "b", settings: { circuitBreaker: 3 } })).toThrow();
    expect(edgeSettingsOf({ id: "e", source: "a", target: "b" })).toEqual({});
  });
});
