import * as fc from "fast-check";

/** Generates a JSON document in which a few values are replaced by other types, extreme numbers, or hostile names. */
export function damagedJson(document: unknown): fc.Arbitrary<string> {
  const replacement = fc.oneof(
    fc.jsonValue({ maxDepth: 2 }),
    fc.constantFrom("__proto__", "constructor", "", -1, 0, 1e308, "1e999", null, [], {}),
  );
  let valueCount = 0;
  JSON.stringify(document, (_, value: unknown) => {
    valueCount++;
    return value;
  });
  const edits = fc.array(fc.tuple(fc.integer({ min: 1, max: valueCount }), replacement), { maxLength: 6 });
  return edits.map((list) => {
    const byPosition = new Map(list);
    let position = 0;
    return JSON.stringify(document, (_, value: unknown) =>
      byPosition.has(position++) ? byPosition.get(position - 1) : value,
    );
  });
}
