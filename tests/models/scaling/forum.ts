import { expect } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

export function unwrap<Value>(outcome: { ok: true; value: Value } | { ok: false }): Value {
  return outcome.ok ? outcome.value : expect.unreachable(JSON.stringify(outcome));
}

/** 400 reads and 100 writes per second at a database that handles 1,000 of either. */
export function forum({ read = {}, write = {}, db = {}, app = {} } = {}): Design {
  const file = {
    format: "plimsoll",
    version: 1,
    name: "Forum",
    nodes: [
      { id: "users", kind: "client" },
      { id: "app", kind: "service", settings: { instances: 4, ...app } },
      {
        id: "db",
        kind: "relational-database",
        settings: { capacityPerSecond: 1000, latencyMs: 8, writeWork: 1, ...db },
      },
    ],
    edges: [
      { id: "in", source: "users", target: "app" },
      { id: "query", source: "app", target: "db" },
    ],
    journeys: [
      { id: "read", name: "Browse", source: "users", ratePerSecond: 400, ...read },
      { id: "write", name: "Post", source: "users", ratePerSecond: 100, operation: "write", ...write },
    ],
  };
  return unwrap(readDesignFile(JSON.stringify(file), kindDirectory));
}
