import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { searchComponents } from "#src/core/component-api/component-search.ts";
import { findPresets } from "#src/core/component-api/find-presets.ts";
import { userSettings } from "#src/core/design/guesses.ts";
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
    titles.filter((title) => !findPresets(catalog.values(), title).some(({ preset }) => preset.id === id)),
  );
  expect(lost).toEqual([]);
});

test("an ID or a former title selects the preset in text and search, and its type in a design file", () => {
  for (const { id, title, formerTitles = [], kind, settings } of presets) {
    for (const text of [id, ...formerTitles]) {
      expect.soft(readNode(`zork (${text})`), text).toEqual({ name: "Zork", kind, settings, warnings: [] });
      expect.soft(searchComponents(catalog.values(), text)[0]?.choice, text).toEqual({ kind, preset: title });
      expect.soft(kindDirectory.findByAlias(text), text).toEqual([kind]);
    }
  }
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
