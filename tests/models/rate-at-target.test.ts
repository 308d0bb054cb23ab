import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { sentTo } from "#src/analysis/metrics/text/shard-queries.ts";
import { assessEffects } from "#src/analysis/what-if/what-if.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";
import { named } from "./design-reports.ts";

const caller = "users reads 9000/s writes 1000/s -> api -> cache, orders (relational database)";

function guessedEffectOf(text: string): string | undefined {
  const { design, report } = solve(sketchFrom(text));
  return listGuesses(design, report).find(({ record }) => record === "api-to-orders")?.effect;
}

test("a connection's guess leaves out the reads that a drawn replica serves", () => {
  expect(guessedEffectOf(`${caller}\norders -> replica`)).toMatch(/^Orders receives 1,000\sreq\/s from API$/);
});

test("a connection's guess includes the reads of counted replicas, as their card does", () => {
  expect(guessedEffectOf(`${caller} with 1 read replica`)).toMatch(/^Orders receives 2,800\sreq\/s from API$/);
});

test("the rate that callers send to a primary is its demand, and the connection keeps all of its calls", () => {
  const { design, report } = solve(sketchFrom(`${caller}\norders -> replica`));
  expect(sentTo(design, report, "orders")).toBeCloseTo(named(report.nodes, "orders").demandPerSecond);
  expect(named(report.edges, "api-to-orders").demandPerSecond).toBeCloseTo(2800);
});

test("fallback reads count at the replica that serves them", () => {
  const { analysis } = solve(
    sketchFrom(`users reads 100/s -> api -> search (service)
api -> orders (relational database): as fallback
orders -> replica`),
  );
  const outage = assessEffects(analysis, catalog, [{ type: "down", target: "search" }], 1);
  expect(outage?.fallbacks).toEqual([{ node: "replica", callsPerSecond: expect.closeTo(100) }]);
});
