import { describe, expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { renameNode } from "../commands/node-commands.ts";
import type { Design } from "../document.ts";
import { printDesignFile } from "./print-design-file.ts";
import { readDesignFile } from "./read-design-file.ts";

function readBack(text: string): Design {
  const read = readDesignFile(text, testKinds);
  if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
  return read.value;
}

describe("printDesignFile", () => {
  test("prints short records on one line and wraps long ones", () => {
    const text = printDesignFile(design("client 100/s -> cache(hitRatio 0.9) -> db", "zone: cache db"));
    expect(text).toMatchInlineSnapshot(`
      "{
        "format": "plimsoll",
        "version": 2,
        "name": "Test",
        "journeys": [
          { "id": "client", "source": "client", "ratePerSecond": 100 }
        ],
        "nodes": [
          { "id": "client", "kind": "client", "position": { "x": 0, "y": 0 } },
          {
            "id": "cache",
            "kind": "cache",
            "parent": "zone",
            "position": { "x": 100, "y": 0 },
            "settings": { "hitRatio": 0.9 }
          },
          { "id": "db", "kind": "database", "parent": "zone", "position": { "x": 200, "y": 0 } },
          { "id": "zone", "kind": "zone", "position": { "x": 300, "y": 0 } }
        ],
        "edges": [
          { "id": "e1", "source": "client", "target": "cache" },
          { "id": "e2", "source": "cache", "target": "db" }
        ]
      }
      "
    `);
    expect(printDesignFile(readBack(text))).toBe(text);
  });

  test("prints the same bytes after an edit as it would without its cache", () => {
    const before = design("client 100/s -> api -> db");
    printDesignFile(before);
    const renamed = renameNode(before, { id: "api", name: "Orders" });
    if (!renamed.ok) throw new Error(renamed.problem.message);
    const text = printDesignFile(renamed.value);
    expect(text).toContain('"name": "Orders"');
    expect(text).toBe(printDesignFile(structuredClone(renamed.value)));
  });

  test("prints an arrival trace compactly", () => {
    const timesMs = Array.from({ length: 20_000 }, (_, index) => index * 10 + 0.5);
    const arrivals = { pattern: "trace", timesMs, periodMs: 1e6 } as const;
    const shop = design("client -> service");
    const recorded = { ...shop, journeys: new Map([["j", { id: "j", source: "client", arrivals }]]) };
    const text = printDesignFile(recorded);
    expect(text.length).toBeLessThan(1.3 * JSON.stringify(timesMs).length);
    expect(Math.max(...text.split("\n").map((line) => line.length))).toBeLessThanOrEqual(100);
    expect(readBack(text)).toEqual(recorded);
  });
});
