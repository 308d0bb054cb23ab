import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { requirementFields } from "#src/core/design/requirements.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { traitIds } from "#src/core/design/traits.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { findReadBackErrors, writeAllLines } from "#tests/support/io/written-lines.ts";
import { withRandomRoutes } from "#tests/support/realistic/random-routes.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, range, sampleOf } from "#tests/support/sample-size.ts";
import { templates } from "../templates/templates.ts";

/** Returns the designs that are valid. */
function openValid(all: readonly object[]): readonly Design[] {
  return all.flatMap((fields) => {
    const read = readDesignValue({ format: "plimsoll", version: 1, ...fields }, kindDirectory);
    return read.ok ? [read.value] : [];
  });
}

function expectToReadBack(designs: readonly Design[]): void {
  expect(designs).not.toEqual([]);
  const failures = designs.flatMap((design) => {
    const errors = findReadBackErrors(design);
    return errors.length === 0
      ? []
      : [...errors.slice(0, 3), design.nodes.size < 5 ? writeAllLines(design) : ""].join("\n");
  });
  if (failures.length > 0) expect.fail(`${failures.length} designs differ:\n${failures.slice(0, 5).join("\n\n")}`);
}

test("every template reads back", async () => {
  expectToReadBack(await Promise.all(sampleOf(templates, 3).map(({ id }) => templateDesign(id))));
});

test("realistic designs read back, also with random routes", () => {
  const billing = JSON.parse(readFileSync("tests/support/realistic/billing-31-final.plimsoll.json", "utf8"));
  const designs = [...openValid([billing]), ...realisticDesigns.map(({ open }) => open())];
  expect(designs).toHaveLength(realisticDesigns.length + 1);
  expectToReadBack(designs.flatMap((design, seed) => [design, withRandomRoutes(design, seed)]));
});

const pick = <Item>(random: Random, items: readonly Item[]) => items[random.below(items.length)] as Item;

type Field = Pick<SettingField, "name"> & Partial<SettingField>;

const fragments = [
  ..."api API db redis x4 1 10% 4k/s 2s reads calls and the with on design journey nothing async parallel max".split(
    " ",
  ),
  ...String.raw`" “ ( ) [ ] { } , ; : # @ \ -> -- ..> || + - * / . = < é 数据 m7g.large multi-AZ (EU) trait from`.split(
    " ",
  ),
  ...["\n", "on write", "order: 1", "call order: 1", "timeout 2s"],
];

function awkwardText(random: Random): string {
  return range(1 + random.below(3))
    .map(() => pick(random, fragments))
    .join(pick(random, [" ", " ", ""]));
}

function valuesOf(
  { input, choices, minimum = 0, maximum = 1e12, defaultValue }: Field,
  random: Random,
): readonly unknown[] {
  if (choices) return choices.map(({ value }) => value);
  if (input === "switch") return [true, false];
  if (input === "text") return [awkwardText(random), "m7g.large", "db.r6g.xlarge", defaultValue];
  return [minimum, maximum, defaultValue, null, 1, 2 + random.below(9), 2000, random.next()];
}

/** Returns designs that have each setting alone, and several settings together. */
function varySettings(fields: readonly Field[], count: number, build: (settings: object) => object): readonly Design[] {
  const random = seededRandom(fields.length);
  const choices = fields.map((field) =>
    valuesOf(field, random)
      .map((value) => ({ [field.name]: value }))
      .filter((each) => openValid([build(each)]).length > 0),
  );
  const alone = choices.flatMap((each) => range(count).map(() => pick(random, each) ?? {}));
  const mixed = range(count * 10).map(() =>
    Object.assign({}, ...choices.filter(() => random.below(4) === 0).map((each) => pick(random, each))),
  );
  return openValid([...alone, ...mixed].map(build));
}

test("every setting and preset of every type reads back", () => {
  expectToReadBack(
    sampleOf([...catalog.values()], 3).flatMap(({ id: kind, title, form, presets }) => {
      const build = (settings: object) => ({ nodes: [{ id: "a", kind, name: title, settings }] });
      return [...varySettings(form, 1, build), ...openValid(presets.map(({ settings }) => build(settings)))];
    }),
  );
});

const ends = [
  { id: "a", kind: "service", name: "API" },
  { id: "b", kind: "cache", name: "Redis" },
];

test("every connection setting and requirement reads back", () => {
  const count = bySize({ small: 3, full: 8 });
  const connect = (settings: object) => ({ nodes: ends, edges: [{ id: "e", source: "a", target: "b", settings }] });
  expectToReadBack(varySettings(edgeSettingFields, count, connect));
  expectToReadBack(varySettings(requirementFields, count, (requirements) => ({ nodes: ends, requirements })));
});

test("awkward names and labels read back", () => {
  const random = seededRandom(1);
  const text = (): string => awkwardText(random);
  const traits = (table: keyof typeof traitIds) => ({ [pick<string>(random, traitIds[table])]: random.below(2) === 0 });
  const designs = range(bySize({ small: 40, full: 300 })).map(() => ({
    nodes: [
      { id: "u", kind: "client", name: text() },
      { id: "a", kind: "service", name: text(), settings: { instances: 3 }, traits: traits("nodes") },
      {
        id: "c",
        kind: "cache",
        name: text(),
        product: text(),
        settings: { hitRatio: 0.5 },
        ranges: { hitRatio: [0.2, 0.9] },
      },
    ],
    edges: [
      { id: "e", source: "u", target: "a", name: text(), settings: { calls: { j: 2, r: 1 } } },
      { id: "f", source: "a", target: "c", name: text(), literalName: true, traits: traits("edges") },
      { id: "g", source: "a", target: "c", name: text(), settings: { condition: "miss", of: "c" } },
      { id: "h", source: "c", target: "u", name: text(), drawnOnly: true },
    ],
    journeys: [
      { id: "r", source: "u", ratePerSecond: pick(random, [0, 100, 4000, 1e6 / 86_400, random.next()]) },
      {
        id: "j",
        source: "u",
        name: text(),
        ...pick(random, [
          { ratePerSecond: random.next() },
          { users: 200, thinkTimeMs: 5000 },
          { ratePerSecond: 1e6 / 86_400 },
        ]),
        keywords: [text()],
        traits: traits("journeys"),
        route: [
          {
            caller: "a",
            calls: [
              { edge: "f", label: text() },
              { edge: "g", condition: "miss", of: "c" },
            ],
          },
        ],
      },
    ],
  }));
  expectToReadBack(openValid(designs));
});
