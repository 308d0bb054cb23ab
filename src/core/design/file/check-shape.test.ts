import type * as v from "valibot";
import { expect, test } from "vitest";
import { isObject } from "#src/core/util/collections.ts";
import { designFileSchema, nodeSchema } from "../design-schema.ts";
import { checkShape } from "./check-shape.ts";
import { formatPath, ValidationErrorList } from "./validation-error.ts";

function errorsOf(schema: v.GenericSchema, value: unknown): readonly string[] {
  const errors = new ValidationErrorList();
  checkShape(schema, value, [], errors);
  return errors.all.map(({ path, message, expected }) => `${formatPath(path)}: ${message} Expected ${expected}`);
}

/** Lists a schema and every schema inside it, including each option of a union. */
function listSchemas(value: unknown): readonly v.GenericSchema[] {
  const found = new Set<object>();
  const pending = [value];
  for (const each of pending) {
    if (!isObject(each) || found.has(each)) continue;
    found.add(each);
    for (const [key, child] of Object.entries(each)) if (key !== "~standard") pending.push(child);
  }
  return [...found].filter((each): each is v.GenericSchema => Reflect.get(each, "kind") === "schema");
}

const manyGuesses = Object.fromEntries(Array.from({ length: 201 }, (_, index) => [`key${index}`, "rule"]));

test.each([
  [{ kind: " name " }, '$.guessed.kind: "kind" is the string " name ". Expected a rule ID, such as "side-effect"'],
  [{ "a b": "name" }, '$.guessed["a b"]: The key "a b" is invalid. Expected 1 to 64 characters'],
  [manyGuesses, '$.guessed: "guessed" has 201 keys. Expected at most 200 keys'],
])("names what's wrong inside a record, case %#", (guessed, error) => {
  expect(errorsOf(nodeSchema, { id: "a", kind: "cache", guessed })).toEqual([expect.stringContaining(error)]);
});

test("no part of the schema expects the type that it rejects", () => {
  const schemas = listSchemas(designFileSchema);
  expect(schemas.length).toBeGreaterThan(200);
  const values = [{}, { kind: " name " }, { kind: {} }, { "a b": {} }, { type: {} }, manyGuesses, [], [{}], [[]]];
  const errors = schemas.flatMap((schema) => values.flatMap((value) => errorsOf(schema, value)));
  expect(errors.filter((error) => /is (an object|an array)\. Expected \1/.test(error))).toEqual([]);
});
