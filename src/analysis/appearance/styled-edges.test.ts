import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { solve } from "#tests/support/solved-state.ts";
import { drawnStyleOf } from "./styled-edges.ts";

/** In one journey, the gateway both reads from and writes to the API. */
function designWith(settings: Settings): Design {
  return {
    ...emptyDesign("Batches"),
    nodes: indexById([
      { id: "users", kind: "client" },
      { id: "gateway", kind: "service" },
      { id: "api", kind: "service" },
      { id: "db", kind: "relational-database" },
    ]),
    edges: indexById([
      { id: "entry", source: "users", target: "gateway" },
      { id: "read", source: "gateway", target: "api" },
      { id: "write", source: "gateway", target: "api", settings: { operation: "write" } },
      { id: "store", source: "api", target: "db", settings },
    ]),
    journeys: indexById([{ id: "order", source: "users", ratePerSecond: 10 }]),
  };
}

test.each([
  [{ batch: 10, condition: "write" }, "asynchronous", "dashed"],
  [{ batch: 10 }, "synchronous", "solid"],
  [{ condition: "write" }, "synchronous", "solid"],
])("draws a connection with %j as the report's mode, %s", (settings, mode, style) => {
  const design = designWith(settings);
  expect(itemById(solve(design).report.edges, "store")?.mode).toBe(mode);
  expect(drawnStyleOf(design, catalog, "store")).toBe(style);
});
