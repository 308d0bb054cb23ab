import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { searchComponents } from "#src/core/component-api/component-search.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { findNamedPresets } from "#src/io/text-syntax/facts/find-named-presets.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import released from "./released-presets.json" with { type: "json" };

const presets = [...catalog.values()].flatMap((kind) => kind.presets.map((preset) => ({ ...preset, kind: kind.id })));

function readNode(text: string) {
  const { design, warnings } = applyTextSyntax(text);
  const [node] = design.nodes.values();
  return { name: node?.name, kind: node?.kind, settings: node && userSettings(node), warnings };
}

test("every preset has a unique ID that released-presets.json lists with its title", () => {
  expect(presets.map(({ id }) => id).sort()).toEqual(Object.keys(released).sort());
  const titles = new Map(Object.entries(released));
  expect(presets.filter(({ id, title }) => !titles.get(id)?.includes(title))).toEqual([]);
});

test("every released title finds its preset", () => {
  const lost = Object.entries(released).flatMap(([id, titles]) =>
    titles.filter((title) => !findNamedPresets(title).some(({ preset }) => preset.id === id)),
  );
  expect(lost).toEqual([]);
});

test("an ID selects the preset in text and search, and its type in a design file", () => {
  for (const { id, title, kind, settings } of presets) {
    expect.soft(readNode(`zork (${id})`), id).toEqual({ name: "Zork", kind, settings, warnings: [] });
    expect.soft(searchComponents(catalog.values(), id)[0]?.choice, id).toEqual({ kind, preset: title });
    expect.soft(kindDirectory.findByAlias(id), id).toEqual([kind]);
  }
});

test("a former title selects the preset in text", () => {
  const titles = new Map(Object.entries(released));
  for (const { id, title, kind, settings } of presets)
    for (const former of titles.get(id)?.filter((each) => each !== title) ?? [])
      expect.soft(readNode(`zork (${former})`), former).toEqual({ name: "Zork", kind, settings, warnings: [] });
});

test.each([
  ["zork (Sliding log, 1 second)", { kind: "rate-limiter", settings: { limiterPolicy: "sliding-log" } }],
  ["lock service (etcd, 3 members)", { kind: "lock-service" }],
  ["zork (Redis replica)", { kind: "cache" }],
  ["zork (etcd, 3 members)", { kind: "consensus-store" }],
  ["Booking service (MySQL, 8 vCPU)", { name: "Booking service (MySQL, 8 vCPU)", kind: "service" }],
  ["Booking service (cache/memcached) x3", { kind: "cache", settings: { instances: 3, productId: "memcached" } }],
  ["(cache/memcached)", { name: "Memcached" }],
  ["zork (cache/memcache)", { warnings: ["Unknown preset “cache/memcache”."] }],
])("reads %j", (text, expected) => {
  expect(readNode(text)).toMatchObject(expected);
});
