import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { resetRoute } from "#src/analysis/editing/journeys/call-commands.ts";
import { setEdgeParallel, sharedCallNumbers } from "#src/analysis/editing/journeys/call-order.ts";
import { describeGuessedRoutes } from "#src/analysis/editing/journeys/guessed-routes.ts";
import { tracePath } from "#src/analysis/editing/journeys/trace-path.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { handledByOf } from "#src/analysis/paths/handled-by.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { journeyJson } from "#src/api/json/journey-json.ts";
import type { Command, Design, Settings } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { withSolverFields } from "#src/core/results/solver-report.ts";
import { required } from "#src/core/util/required.ts";
import { setHandledBy } from "#src/features/interview/model/routes/set-handled-by.ts";
import { callRates } from "../support/call-rates.ts";
import { templateDesign } from "../support/io/sample-designs.ts";
import { sketchFrom } from "../support/sketches.ts";

/** Adds "browse" (100 reads/s) and "buy" (10 writes/s) from `app`. */
function shop(text: string): Design {
  const journeys = [
    { id: "browse", source: "app", ratePerSecond: 100, guessed: {} },
    { id: "buy", source: "app", operation: "write", ratePerSecond: 10, guessed: {} },
  ] as const;
  const design = sketchFrom(`app (client)\n${text}`);
  return inferTraffic({ ...design, journeys: new Map(journeys.map((journey) => [journey.id, journey])) });
}

function run<Args>(design: Design, command: Command<Args>, args: NoInfer<Args>): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return inferTraffic(outcome.value);
}

const reportOf = (design: Design) => evaluateVariant({ design, catalog, whatIfEffects: [] }, {}, 1)?.report();
const ratesOf = (design: Design) =>
  Object.fromEntries(reportOf(design)?.nodes.map((node) => [node.id, Math.round(node.demandPerSecond)]) ?? []);
const edgeTo = (design: Design, id: string) => [...design.edges.values()].find(({ target }) => target === id)?.id ?? "";
const send = (design: Design, journeyId: string, handlerId: string | null) =>
  run(design, setHandledBy, { journeyId, handlerId });

/** Sets the components that the API calls in a journey, in order. */
function trace(design: Design, journeyId: string, targetIds: readonly string[]): Design {
  const calls = targetIds.map((targetId) => ({ callerId: "api", targetId }));
  return run(design, tracePath, { journeyId, calls: [{ callerId: "app", targetId: "api" }, ...calls] });
}

const gateway = "app -> lb -> api gateway -> menu, orders, stock";

describe("Handled by", () => {
  it.each([
    [gateway, "orders", { orders: 110, menu: 0 }],
    ["app -> lb -> menu, orders", "orders", { orders: 110, menu: 0 }],
    ["app -> api gateway -> auth, menu, orders", "orders", { auth: 110, orders: 110, menu: 0 }],
    ["app -> lb -> menu 1, menu 2, orders 1, orders 2", "orders-2", { "orders-1": 55, "orders-2": 55, "menu-1": 0 }],
    ["app -> api gateway -> menu, lb\nlb -> orders 1, orders 2", "orders-1", { "orders-1": 55, "orders-2": 55 }],
    ["app -> nginx -> menu, orders", "orders", { orders: 110, menu: 0 }],
    ["app -> cdn -> files (object storage)\napp -> lb -> menu, orders", "orders", { orders: 110, menu: 0 }],
    ["app -> cdn -> files (object storage)\napp -> lb -> menu, orders", "files", { cdn: 110, menu: 0, orders: 0 }],
    [
      "app -> dns -> us lb, eu lb\nus lb -> us menu, us orders\neu lb -> eu menu, eu orders",
      "us-orders",
      { "us-orders": 55, "eu-orders": 55, "eu-menu": 0 },
    ],
  ])("sends all requests of %j to %s", (text, handlerId, rates) => {
    const design = send(send(shop(text), "buy", handlerId), "browse", handlerId);
    expect(ratesOf(design)).toMatchObject(rates);
    expect(handledByOf(design, "buy")).toMatchObject({
      isGuess: false,
      current: [{ copyIds: expect.arrayContaining([handlerId]) }],
    });
  });

  it("isn't a field if all targets are copies or checks", () => {
    expect(handledByOf(shop("app -> lb -> api 1, api 2"), "buy")).toBeNull();
    expect(handledByOf(shop("app -> api gateway -> auth, api"), "buy")).toBeNull();
  });

  it("confirms a guess without changing a rate or confirming other journeys", () => {
    const design = shop(gateway);
    const confirmed = send(design, "buy", null);
    expect(ratesOf(confirmed)).toEqual(ratesOf(design));
    expect([design, confirmed].map((each) => handledByOf(each, "buy")?.isGuess)).toEqual([true, false]);
    expect(handledByOf(confirmed, "browse")?.isGuess).toBe(true);
  });
});

describe("views of routes", () => {
  function textOf(design: Design, targetId: string) {
    const edge = design.edges.get(edgeTo(design, targetId));
    const report = reportOf(design)?.edges.find(({ id }) => id === edge?.id);
    return edge && edgeTextOf(design, edge, report, { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false });
  }

  it("labels connections with the calls of routes, not with replaced settings", () => {
    const design = shop("app -> api -> redis, postgres, pricing");
    const browsed = trace(design, "browse", ["redis", "postgresql"]);
    const routed = trace(browsed, "buy", ["postgresql", "pricing"]);
    expect(textOf(routed, "pricing")).toEqual({ guess: "", label: "“buy” only" });
    expect(textOf(routed, "postgresql")).toEqual({ guess: "", label: "on cache miss" });
    expect(textOf(trace(routed, "buy", ["postgresql"]), "pricing")?.label).toBe("not in any journey");
  });

  it("shows a typed share at a router as a percentage", () => {
    expect(textOf(shop(`${gateway}\napi gateway -> menu: 50%`), "menu")?.label).toBe("50% of requests");
  });

  it("numbers calls only if all journeys agree, and makes them parallel in routes too", () => {
    const design = trace(shop("app -> api -> menu, pricing, stock"), "buy", ["pricing", "stock"]);
    const joined = run(design, setEdgeParallel, { id: edgeTo(design, "stock"), with: edgeTo(design, "pricing") });
    expect([...sharedCallNumbers(joined, "api").values()]).toEqual([1, 2, 2]);
    const split = run(joined, setEdgeParallel, { id: edgeTo(design, "stock"), with: null });
    expect([...sharedCallNumbers(split, "api").values()]).toEqual([1, 2, 3]);
    expect(sharedCallNumbers(trace(design, "buy", ["stock", "pricing"]), "api").size).toBe(0);
  });

  const text = readFileSync(new URL("../support/realistic/food-guessed.plimsoll.json", import.meta.url), "utf8");
  const opened = readDesignFile(text, kindDirectory);
  if (!opened.ok) throw new Error("The fixture didn't open.");
  const food = opened.value;

  it("offers each journey for a guessed connection of a gateway, with its whole rate", () => {
    const guess = { type: "connection", record: edgeTo(food, "service-2") } as const;
    const offered = listGuesses(food, null).find(({ record }) => record === guess.record)?.alternatives ?? [];
    const rateWith = (values: Settings): number =>
      Math.round(callRates(run(food, replaceGuess, { ...guess, values }))[guess.record] ?? 0);
    expect(offered.map(({ label, values }) => [label, rateWith(values)])).toEqual([
      ["“Browse” only", 2000],
      ["“Checkout” only", 60],
      ["“Track order” only", 1500],
      ["“Courier location” only", 3000],
    ]);
  });

  it("says that an SLO result uses a guessed route until the service is chosen", () => {
    const [before, after] = [food, send(food, "client-writes", "service-2")].map((design) => {
      const report = reportOf(design);
      return (
        report && [
          describeGuessedRoutes(design, report),
          journeyJson(design, required(withSolverFields(report).journeys[1], "journey")),
        ]
      );
    });
    expect(before).toMatchObject([
      expect.stringContaining("“Checkout” uses a guessed route"),
      { handledBy: { isGuess: true } },
    ]);
    expect(after).toMatchObject(["", { meetsTargets: false, handledBy: { nodes: ["service-2"], isGuess: false } }]);
  });
});

describe("a traced route", () => {
  const design = shop("app -> api -> redis, postgres, pricing\nfraud");

  it("adds a connection that only one journey uses", () => {
    expect(ratesOf(trace(design, "browse", ["fraud"]))["fraud"]).toBe(100);
  });

  it("reads the database on every request if it leaves out the cache", () => {
    expect(ratesOf(design)["postgresql"]).toBeLessThan(50);
    expect(ratesOf(trace(design, "browse", ["postgresql", "pricing"]))["postgresql"]).toBe(110);
  });

  it("returns to the guesses after a reset", () => {
    expect(run(trace(design, "browse", ["pricing"]), resetRoute, { journeyId: "browse" })).toEqual(design);
  });

  it("can't call a client", () => {
    expect(() => trace(design, "browse", ["app"])).toThrow(/can't be called/);
  });
});

it("doesn't offer a DNS resolver as a journey's service", async () => {
  expect(handledByOf(await templateDesign("dns-resolution"), "visit")).toBeNull();
});

describe("a target for writes", () => {
  it("gets no reads after a new journey is named for another service", () => {
    const design = shop("app -> lb -> menu, billing, stock");
    const added = { id: "count", name: "Count stock", source: "app", ratePerSecond: 2, guessed: {} };
    const journeys = new Map(design.journeys).set(added.id, added);
    expect(ratesOf(inferTraffic({ ...design, journeys }))).toMatchObject({ menu: 105, billing: 5, stock: 2 });
  });
});
