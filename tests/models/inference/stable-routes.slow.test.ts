import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { withListedCalls } from "#src/core/design/route.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { callRates } from "../../support/call-rates.ts";
import { withListedCallers, withRandomRoutes } from "../../support/realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "../../support/realistic/realistic-designs.ts";
import { bySize } from "../../support/sample-size.ts";
import { sketchFrom } from "../../support/sketches.ts";

const retyped = `users reads 90/s writes 10/s -> gateway -> menu subgraph, cart subgraph
cart subgraph -> rabbitmq -> dispatcher, notifier
menu subgraph -> mysql: refresh every 30s`;
const cases = [
  { id: "types by position", open: () => sketchFrom(retyped) },
  ...realisticDesigns,
  ...generatedDesigns(bySize({ small: 2, full: 40 }), 20),
];
const names = {
  journeys: ["Checkout", "Search orders", "Users: writes"],
  nodes: ["Zorp", "Users", "Blip 2"],
  edges: ["fallback", "replication", "POST /orders", "cache miss", "tiles x3", "refresh every 30s"],
};
const routesOf = ({ journeys }: Design) =>
  [...journeys.values()].map(({ id, route, ratePerSecond }) => ({ id, route, ratePerSecond }));

describe.each(cases)("inference on $id", ({ open }) => {
  it("keeps explicit routes and their calls after any rename", () => {
    const design = inferTraffic(withListedCallers(inferTraffic(withRandomRoutes(inferTraffic(open()), 1))));
    const listed = routesOf(design).flatMap(({ route = [] }) =>
      route.flatMap(({ calls }) => calls.map(({ edge }) => edge)),
    );
    const before = callRates(design);
    const random = seededRandom(1);
    for (const table of ["journeys", "nodes", "edges"] as const) {
      for (const name of names[table]) {
        const ids = table === "edges" ? listed : [...design[table].keys()];
        const id = ids[random.below(ids.length)] ?? "";
        const records = new Map<string, unknown>(design[table]).set(id, { ...design[table].get(id), name });
        const renamed = inferTraffic({ ...design, [table]: records });
        expect(routesOf(renamed)).toEqual(routesOf(design));
        // Presets and batch sizes still follow names, so only a journey's name can't affect any rate.
        const after = callRates(renamed);
        if (table === "journeys") expect(after).toEqual(before);
        expect(
          listed.filter((edge) => before[edge] !== 0 && !after[edge]),
          `${id} as ${name}`,
        ).toEqual([]);
      }
    }
  });

  it("moves no traffic if callers are listed as they behave", () => {
    let design = inferTraffic(open());
    const before = callRates(design);
    for (const { id, route = [] } of withListedCallers(design).journeys.values()) {
      for (const { caller } of route) {
        const calls = journeyCallsOf(design, catalog, id, caller);
        const journeys = [...design.journeys].map(
          ([key, journey]) => [key, key === id ? withListedCalls(journey, caller, calls) : journey] as const,
        );
        design = inferTraffic({ ...design, journeys: new Map(journeys) });
      }
      expect(callRates(design), id).toEqual(before);
    }
  });

  it("doesn't depend on the order of records", () => {
    const design = open();
    const reverse = <Item>(table: Table<Item>) => new Map([...table].reverse());
    const reversed = {
      ...design,
      nodes: reverse(design.nodes),
      edges: reverse(design.edges),
      journeys: reverse(design.journeys),
    };
    const guessesOf = ({ nodes, edges }: Design) =>
      // A target group can be named after its first member.
      Object.fromEntries(
        [...nodes, ...edges].map(([id, record]) => [
          id,
          { ...record, settings: { ...record.settings, targetGroup: null } },
        ]),
      );
    expect(guessesOf(inferTraffic(reversed))).toEqual(guessesOf(inferTraffic(design)));
  });
});
