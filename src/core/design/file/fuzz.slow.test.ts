import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import type { Design } from "../document.ts";
import { printDesignFile } from "./print-design-file.ts";
import { readDesignFile, readDesignValue } from "./read-design-file.ts";

const shop = design("client 100/s -> api -> cache(hitRatio 0.9)", "api -> db", "zone: cache db");
const text = printDesignFile(shop);

/**
 * Asserts that the input either survives a round trip or is rejected with located errors. Returns true if it's
 * accepted.
 */
function expectValidResult(source: string): boolean {
  const read = readDesignFile(source, testKinds);
  if (read.ok) {
    expect(readDesignFile(printDesignFile(read.value), testKinds)).toEqual({ ok: true, value: read.value });
    return true;
  }
  expect(read.problem.length).toBeGreaterThan(0);
  for (const problem of read.problem) {
    expect(problem.path).toMatch(/^\$/);
    expect(problem.line).toBeGreaterThanOrEqual(1);
    expect(problem.column).toBeGreaterThanOrEqual(1);
    expect(problem.message).not.toBe("");
    expect(problem.expected).not.toBe("");
  }
  return false;
}

describe("the reader never throws", () => {
  test("on a valid file with a random span replaced", async () => {
    const numRuns = bySize({ small: 250, full: 1000 });
    let rejectedCount = 0;
    await fc.assert(
      fc.property(fc.nat(text.length), fc.nat(20), fc.string({ maxLength: 6 }), (at, length, replacement) => {
        if (!expectValidResult(text.slice(0, at) + replacement + text.slice(at + length))) rejectedCount += 1;
      }),
      { numRuns },
    );
    expect(rejectedCount).toBeGreaterThan(numRuns / 2);
  });

  test("on arbitrary JSON as the file, a field, or a record", async () => {
    const tables = fc.constantFrom("nodes", "edges", "journeys", "annotations", "scenarios", "requirements", "name");
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 5 }), tables, (value, table) => {
        expectValidResult(JSON.stringify(value));
        expectValidResult(JSON.stringify({ format: "plimsoll", version: 1, [table]: value }));
        expectValidResult(JSON.stringify({ format: "plimsoll", version: 1, [table]: [value] }));
      }),
      { numRuns: bySize({ small: 125, full: 500 }) },
    );
  });

  test("on arbitrary JavaScript values", async () => {
    await fc.assert(
      fc.property(
        fc.anything({ withBigInt: true, withDate: true, withMap: true, withNullPrototype: true }),
        (value) => {
          expect(
            typeof readDesignValue({ format: "plimsoll", version: 1, nodes: [value], name: value }, testKinds).ok,
          ).toBe("boolean");
        },
      ),
      { numRuns: bySize({ small: 125, full: 500 }) },
    );
  });
});

describe("strings and numbers round-trip exactly", () => {
  test("preserves names, reasons, notes, and positions", async () => {
    const label = fc.string({ unit: "binary", maxLength: 90 });
    const name = label.filter((text) => text.trim() !== "");
    const coordinate = fc.double({ min: -1e7, max: 1e7, noNaN: true }).map((value) => value + 0);
    await fc.assert(
      fc.property(name, label, label, coordinate, coordinate, (name, reason, note, x, y) => {
        const node = { id: "a", kind: "cache", name, reason, position: { x, y } };
        const annotation = { id: "n", type: "text", text: note, points: [x, y] } as const;
        const before: Design = {
          ...shop,
          nodes: new Map(shop.nodes).set("a", node),
          annotations: new Map([["n", annotation]]),
        };
        expect(readDesignFile(printDesignFile(before), testKinds)).toEqual({ ok: true, value: before });
      }),
      { numRuns: bySize({ small: 75, full: 300 }) },
    );
  });

  test("prints equal designs identically, regardless of key order", () => {
    const settings = [
      { latencyMs: 4, instances: 2 },
      { instances: 2, latencyMs: 4 },
    ];
    const texts = settings.map((each) =>
      printDesignFile({
        ...shop,
        nodes: new Map([["a", { settings: each, kind: "service", id: "a" }]]),
        edges: new Map(),
      }),
    );
    expect(texts[0]).toBe(texts[1]);
  });
});
