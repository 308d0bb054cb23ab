import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { Design, Entity } from "#src/core/design/document.ts";
import { type EntityUse, keySpreads, type ShardKey } from "#src/core/design/entities/entity.ts";
import { withHolder, withShardKey } from "#src/core/design/entities/holders.ts";
import { withUses } from "#src/core/design/entities/uses.ts";
import { definedFields, indexById, mapValues } from "#src/core/util/collections.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { findDifferences } from "../../live-text/compare-text.ts";
import { showText } from "../../live-text/live-text.ts";
import { readText } from "../../live-text/read-text.ts";
import { writeTextSyntax } from "../write-text-syntax.ts";

const lines = [
  "app -> api -> orders db, seat holds redis",
  "journey Buy: writes 100/s { app -> api }",
  "journey Find: from app, reads, 400/s",
];
const base = sketchFrom(lines.join("\n"));

const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 2 });

/** Plain names, words that mean something else in a header or a list, and punctuation. */
const words = fc.oneof(
  fc.constantFrom("Order", "order", "Line item", "user_id", "Größe", "A", "(a, b)", "Top 10", "x2", "only", "nothing"),
  fc.constantFrom("Request", "users", "high priority", "from app", "read-your-writes", "a and b", "holds", "5/s"),
  fc.string({ unit: fc.constantFrom(...'ab ,;:#/"\\(){}[]->@“”\n'), minLength: 1, maxLength: 6 }),
);

const shardKey = fc
  .record({
    field: optional(words),
    spread: optional(fc.constantFrom(...keySpreads)),
    values: optional(fc.integer({ min: 1, max: 5000 })),
  })
  .map((key): ShardKey => definedFields({ ...key, values: key.spread === "few" ? key.values : undefined }));

const entity = fc.record({
  name: words,
  keys: fc.array(fc.tuple(fc.constantFrom("api", "orders-db", "seat-holds-redis"), shardKey), { maxLength: 3 }),
  sizeBytes: optional(fc.constantFrom(0.5, 300, 1234, 2048, 5e6)),
  retentionDays: optional(fc.constantFrom(0.25, 1 / 24, 1, 1825)),
  uses: fc.array(
    fc.record({
      journey: fc.constantFrom("buy", "find"),
      operation: fc.constantFrom("read", "write"),
      by: optional(words),
    }),
    { maxLength: 2 },
  ),
});

const designs = fc.array(entity, { maxLength: 3 }).map((all): Design => {
  const shown = all.filter(({ keys, uses }) => keys.length + uses.length > 0);
  const entities = shown.map(({ name, keys, sizeBytes, retentionDays }, index) =>
    keys.reduce<Entity>((held, [store, key]) => withShardKey(withHolder(held, store), store, key), {
      id: `e${index}`,
      ...definedFields({ name, sizeBytes, retentionDays }),
    }),
  );
  const usesOf = (id: string): readonly EntityUse[] =>
    shown.flatMap(({ uses }, index) =>
      uses.flatMap(({ journey, ...use }) => (journey === id ? { entity: `e${index}`, ...definedFields(use) } : [])),
    );
  const journeys = mapValues(base.journeys, (journey) => withUses(journey, usesOf(journey.id)));
  return { ...base, entities: indexById(entities), journeys };
});

it("an export opens with the same entities and uses", async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const { entities, journeys } = sketchFrom(writeTextSyntax(design));
      expect([[...entities], journeys]).toEqual([[...design.entities], design.journeys]);
    }),
    { seed: 1, numRuns: bySize({ small: 60, full: 1000 }) },
  );
});

it("the text pane states any entities and uses, without a warning", async () => {
  await fc.assert(
    fc.property(designs, (drawn) => {
      const design = { ...drawn, text: { lines } };
      const { text, problems } = showText(design);
      expect(findDifferences(readText(text, design).design, design), text).toEqual([]);
      expect(problems, text).toEqual([]);
      expect(text).toContain(lines[0]);
    }),
    { seed: 2, numRuns: bySize({ small: 30, full: 500 }) },
  );
});
