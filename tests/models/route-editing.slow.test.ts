import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import {
  addCall,
  moveCall,
  removeCall,
  resetRoute,
  setCallParallel,
  setHandledBy,
  updateCall,
} from "#src/analysis/editing/journeys/call-commands.ts";
import { setEdgeParallel, sharedCallNumbers } from "#src/analysis/editing/journeys/call-order.ts";
import { describeGuessedRoutes, withHandledBy } from "#src/analysis/editing/journeys/guessed-routes.ts";
import { joiningJourney, setJourneyCalls } from "#src/analysis/editing/journeys/toggle-connection.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { formatHandlers, handledByOf } from "#src/analysis/paths/handled-by.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import type { Command, Design, Settings } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { nodeName } from "#src/core/design/names.ts";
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

  it("follows a count of 1 on a router's connection", () => {
    const design = shop(gateway);
    const handledBy = handledByOf(
      run(design, setJourneyCalls, { journeyId: "buy", edgeId: edgeTo(design, "stock"), count: 1 }),
      "buy",
    );
    expect(handledBy && formatHandlers(handledBy)).toBe(nodeName(design, "stock"));
  });
});

describe("views of routes", () => {
  function textOf(design: Design, targetId: string) {
    const edge = design.edges.get(edgeTo(design, targetId));
    const report = reportOf(design)?.edges.find(({ id }) => id === edge?.id);
    return edge && edgeTextOf(design, edge, report, { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false });
  }

  it("labels connections with the calls of routes, not with replaced settings", () => {
    const design = shop("app -> api -> redis, postgres\napi -> pricing: x3");
    const at = { journeyId: "browse", callerId: "api", index: 2 };
    const routed = run(run(design, removeCall, at), updateCall, { ...at, journeyId: "buy", fields: { calls: null } });
    expect(textOf(routed, "pricing")).toEqual({ guess: "", label: "buy only" });
    expect(textOf(routed, "postgresql")).toEqual({ guess: "", label: "on cache miss" });
    expect(textOf(run(routed, removeCall, { ...at, journeyId: "buy" }), "pricing")?.label).toBe("not in any journey");
  });

  it("shows a typed share at a router as a percentage", () => {
    expect(textOf(shop(`${gateway}\napi gateway -> menu: 50%`), "menu")?.label).toBe("50% of requests");
  });

  it("numbers calls only if all journeys agree, and makes them parallel in routes too", () => {
    const at = { journeyId: "buy", callerId: "api", index: 0 };
    const design = run(shop("app -> api -> menu, pricing, stock"), removeCall, at);
    const joined = run(design, setEdgeParallel, { id: edgeTo(design, "stock"), with: edgeTo(design, "pricing") });
    expect([...sharedCallNumbers(joined, "api").values()]).toEqual([1, 2, 2]);
    const split = run(joined, setEdgeParallel, { id: edgeTo(design, "stock"), with: null });
    expect([...sharedCallNumbers(split, "api").values()]).toEqual([1, 2, 3]);
    expect(sharedCallNumbers(run(design, moveCall, { ...at, toIndex: 1 }), "api").size).toBe(0);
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
      ["Browse only", 2000],
      ["Checkout only", 60],
      ["Track order only", 1500],
      ["Courier location only", 3000],
    ]);
  });

  it("says that an SLO result uses a guessed route until the service is chosen", () => {
    const [before, after] = [food, send(food, "client-writes", "service-2")].map((design) => {
      const report = reportOf(design);
      return report && [describeGuessedRoutes(design, report), withHandledBy(design, report).journeys[1]];
    });
    expect(before).toMatchObject([
      expect.stringContaining("Checkout uses a guessed route"),
      { handledBy: { isGuess: true } },
    ]);
    expect(after).toMatchObject(["", { meetsTargets: false, handledBy: { nodes: ["service-2"], isGuess: false } }]);
  });
});

describe("call commands", () => {
  const design = shop("app -> api -> redis, postgres, pricing\npricing -> lb -> tax 1, tax 2\nfraud");
  const at = { journeyId: "browse", callerId: "api" };
  const callsOf = (edited: Design) => journeyCallsOf(edited, catalog, "browse", "api");

  it("adds a connection that only one journey uses", () => {
    expect(ratesOf(run(design, addCall, { ...at, targetId: "fraud" }))["fraud"]).toBe(100);
  });

  it("reuses a path through a router", () => {
    const edited = run(design, addCall, { ...at, callerId: "pricing", targetId: "tax-1" });
    expect(edited.edges.size).toBe(design.edges.size);
    expect(ratesOf(edited)).toMatchObject({ "tax-1": 105, "tax-2": 105 });
  });

  it("reads the database on every request if the cache is removed", () => {
    expect(ratesOf(design)["postgresql"]).toBeLessThan(50);
    expect(ratesOf(run(design, removeCall, { ...at, index: 0 }))["postgresql"]).toBe(110);
  });

  it("joins and splits parallel calls, sets and clears fields, and resets", () => {
    const joined = run(design, setCallParallel, { ...at, index: 2, isParallel: true });
    expect(callsOf(joined).map(({ parallel }) => parallel)).toEqual([undefined, 1, 1]);
    expect(callsOf(run(joined, setCallParallel, { ...at, index: 2, isParallel: false }))).toEqual(callsOf(design));
    const tripled = run(design, updateCall, { ...at, index: 2, fields: { calls: 3, label: "Get price" } });
    expect(ratesOf(tripled)["pricing"]).toBe(310);
    expect(callsOf(run(tripled, updateCall, { ...at, index: 2, fields: { calls: null, label: " " } }))).toEqual(
      callsOf(design),
    );
    expect(run(tripled, resetRoute, { journeyId: "browse" })).toEqual(design);
  });

  it("rejects an endless route, a missing call, and a call to a client", () => {
    expect(() => run(design, addCall, { ...at, callerId: "pricing", targetId: "api" })).toThrow(/never end/);
    expect(() => run(design, removeCall, { ...at, index: 3 })).toThrow(/has no call 4 in browse/);
    expect(() => run(design, addCall, { ...at, targetId: "app" })).toThrow(/can't be called/);
  });

  it("adds a drawn connection to the selected journey's route", () => {
    const listed = run(design, removeCall, { ...at, index: 2 });
    const args = { edge: { id: "new", source: "api", target: "fraud", guessed: {} } };
    expect(callsOf(run(listed, joiningJourney(addEdge, "browse"), args)).at(-1)).toEqual({ edge: "new" });
  });
});

it("doesn't offer a DNS resolver as a journey's service", async () => {
  expect(handledByOf(await templateDesign("dns-resolution"), "visit")).toBeNull();
});

describe("a target for writes", () => {
  it("gets no reads after the writes bypass its gateway", () => {
    const design = shop("app -> lb -> orders, api gateway\napi gateway -> menu, billing");
    expect(ratesOf(send(design, "buy", "orders"))).toMatchObject({ orders: 10, billing: 0 });
  });

  it("gets no reads after a new journey is named for another service", () => {
    const design = shop("app -> lb -> menu, billing, stock");
    const added = { id: "count", name: "Count stock", source: "app", ratePerSecond: 2, guessed: {} };
    const journeys = new Map(design.journeys).set(added.id, added);
    expect(ratesOf(inferTraffic({ ...design, journeys }))).toMatchObject({ menu: 105, billing: 5, stock: 2 });
  });
});
