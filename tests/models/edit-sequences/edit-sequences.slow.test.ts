// Enters known systems through the editor's own commands, in random orders and by different controls, and checks that
// the traffic is what the user said.
import { afterAll, expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { bySize, range } from "#tests/support/sample-size.ts";
import { differenceOf, ratesOf } from "./measurements.ts";
import { callsPerRequest, trueRates } from "./oracle.ts";
import { type Orders, ordered, planOf, withDetours } from "./plans.ts";
import { closeEditors, properties } from "./properties.ts";
import { shrink } from "./shrink.ts";
import { auth, gateway, hitRatio, keyOf, systemOf } from "./systems.ts";

const firstSeed = Number(process.env["PLIMSOLL_SEED"] ?? 1);
const seedCount = Number(process.env["PLIMSOLL_SEQUENCES"] ?? bySize({ small: 8, full: 200 }));
const seeds = range(seedCount).map((index) => firstSeed + index);

afterAll(closeEditors);

test("0. Control: the oracle agrees with a design file that lists each journey's calls", () => {
  for (const seed of seeds) {
    const system = systemOf(seed);
    const id = (name: string) => name.replaceAll(/[^a-z]+/gi, "-");
    const journeys = system.journeys.map(({ name, client, service, operation, rate, own }) => {
      const callsOf = (caller: string) =>
        system.links.flatMap((link) => {
          const isMade = caller === gateway ? [service, auth].includes(link.to) : callsPerRequest(link, operation) > 0;
          const calls = own[link.to] ?? link.count;
          return link.from === caller && isMade && calls > 0 ? { edge: id(keyOf(link)), calls } : [];
        });
      const route = [gateway, service].map((caller) => ({ caller, calls: callsOf(caller) }));
      return { id: name, source: client, operation, ratePerSecond: rate, route };
    });
    const nodes = [...system.nodes].map(([name, kind]) => ({
      id: id(name),
      name,
      kind: name === auth ? "authentication-service" : kind,
      ...(kind === "cache" && { settings: { hitRatio } }),
    }));
    const edges = system.links.map((link) => ({ id: id(keyOf(link)), source: id(link.from), target: id(link.to) }));
    const file = { ...JSON.parse(printDesignFile(emptyDesign("Known"))), nodes, edges, journeys };
    const read = readDesignFile(JSON.stringify(file), kinds);
    expect(read.ok ? differenceOf(ratesOf(read.value), trueRates(system)) : read.problem, `seed ${seed}`).toBeNull();
  }
});

for (const { title, isComplete, shrinks, check } of properties)
  test(title, () => {
    const failed = seeds.flatMap((seed) => {
      const system = systemOf(seed);
      const plan = withDetours(planOf(system, seed, isComplete), seed);
      const orders: Orders = [ordered(plan, seed, 0), ordered(plan, seed, 1)];
      const run = (each: Orders) => check(system, each, seed);
      const found = run(orders);
      return found ? { seed, run, orders, found } : [];
    });
    const examples = failed.slice(0, 1).flatMap(({ seed, run, orders, found }) => {
      const { text, log } = shrinks === false ? found : (run(shrink(run, orders)) ?? found);
      return [`Seed ${seed}: ${text}`, ...log.map((line) => `    ${line}`), ""];
    });
    const problems = failed.map(({ seed, found }) => `Seed ${seed}: ${found.text}`);
    expect(problems, examples.join("\n")).toEqual([]);
  });
