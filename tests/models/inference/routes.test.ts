import { describe, expect, it } from "vitest";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { type RouteCall, withListedCalls } from "#src/core/design/route.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "../../support/sketches.ts";

const both = "users reads 900/s writes 100/s";

function journeyOf({ journeys }: Design, operation: string): Journey {
  const journey = [...journeys.values()].find((each) => (each.operation ?? "read") === operation);
  if (journey === undefined) throw new Error(`No ${operation} journey`);
  return journey;
}

const withJourney = (design: Design, journey: Journey): Design =>
  inferTraffic({ ...design, journeys: new Map(design.journeys).set(journey.id, journey) });

const list = (design: Design, operation: string, caller: string, ...calls: RouteCall[]): Design =>
  withJourney(design, withListedCalls(journeyOf(design, operation), caller, calls));

const ratesOf = ({ journeys }: Design) => [...journeys.values()].map(({ ratePerSecond }) => ratePerSecond);

describe("inference with routes", () => {
  const shop = sketchFrom(`${both} -> gateway -> menu, cart`);

  it("keeps other journeys away from the service that a route picks", () => {
    const { edges } = list(shop, "write", "gateway", { edge: "gateway-to-cart" });
    expect(edges.get("gateway-to-cart")?.settings).toEqual({ calls: { "users-writes": 1 } });
  });

  it("doesn't move another client if a route picks a service for one client's reads", () => {
    const sketch = sketchFrom("users reads 900/s writes 100/s, staff reads 40/s -> gateway\ngateway -> menu, cart");
    const rates = callRates(list(sketch, "read", "gateway", { edge: "gateway-to-cart" }));
    expect(rates).toMatchObject({ "gateway-to-cart": 920, "gateway-to-menu": 120 });
  });

  it("keeps the writes of a service that publishes events if a route sends it the reads", () => {
    const sketch = sketchFrom(`${both} -> gateway -> menu, filing\nfiling -> mysql, kafka`);
    const edited = list(sketch, "read", "gateway", { edge: "gateway-to-filing" });
    expect(callRates(edited)["filing-to-kafka"]).toBe(callRates(sketch)["filing-to-kafka"]);
  });

  it("keeps a journey on the branch that its own route needs", () => {
    const sketch = sketchFrom(`${both} -> gateway -> menu, cart\ncart -> pricing -> mysql`);
    const edited = list(sketch, "read", "pricing", { edge: "pricing-to-mysql", calls: 2 });
    const { edges } = list(edited, "write", "gateway", { edge: "gateway-to-cart" });
    expect(edges.get("gateway-to-cart")).toEqual(sketch.edges.get("gateway-to-cart"));
  });

  it("moves nothing if a route repeats the guess", () => {
    expect(list(shop, "write", "gateway", { edge: "gateway-to-menu" }, { edge: "gateway-to-cart" }).edges).toBe(
      shop.edges,
    );
  });

  it("guesses downstream from the listed operation", () => {
    const sketch = sketchFrom("users reads 9/s -> api -> loader -> snowflake");
    const { edges } = list(sketch, "read", "api", { edge: "api-to-loader", operation: "write" });
    expect(edges.get("loader-to-snowflake")?.guessed).toEqual({ batch: "bulk" });
  });

  it("guesses no traffic at a caller that every journey lists", () => {
    const sketch = list(sketchFrom(`${both} -> api -> mysql, stripe`), "write", "api", { edge: "api-to-stripe" });
    expect(sketch.edges.get("api-to-stripe")?.guessed).toEqual({ condition: "side-effect" });
    expect(list(sketch, "read", "api").edges.get("api-to-stripe")?.guessed).toEqual({});
  });

  it.each([
    ["api -> geo\ngeo -> api", "geo", "geo-to-api", "reply"],
    ["api -> mysql\nmysql -> dynamodb: replicated rows", "mysql", "mysql-to-dynamodb", "label"],
    ["api -> geo\napi -> atlas: use the failover site", "api", "api-to-atlas", "label"],
  ])("keeps a listed connection a call: %j", (text, caller, edge, rule) => {
    const sketch = sketchFrom(`${both} -> ${text}`);
    const rulesOf = ({ edges }: Design) => Object.values(edges.get(edge)?.guessed ?? {});
    expect(rulesOf(sketch)).toContain(rule);
    expect(rulesOf(list(sketch, "write", caller, { edge }))).not.toContain(rule);
  });

  it("keeps a guessed journey that has a route", () => {
    expect(ratesOf(list(sketchFrom("users 1000/s -> api -> cart -> mysql, stripe"), "write", "api"))).toEqual([
      900, 100,
    ]);
  });
});

describe("renaming a journey", () => {
  it.each(["read", "write"])("deletes nothing if it's the guessed %s journey", (operation) => {
    const sketch = sketchFrom(
      "Courier app 4000/s -> gateway -> Location service -> kafka -> worker\ngateway -> Order service -> postgres, queue",
    );
    expect(ratesOf(withJourney(sketch, { ...journeyOf(sketch, operation), name: "Courier location" }))).toEqual([
      3600, 400,
    ]);
  });

  it.each([
    ["Fill cart", true],
    ["Zorp", false],
  ])("notifies the user only if traffic moves: %s", (name, moves) => {
    const { session, state } = openSession(sketchFrom(`${both} -> gateway -> menu, cart`));
    session.run("Rename", updateJourney, { journey: { ...journeyOf(state().design, "write"), name } });
    expect(state().notice?.action?.label === "Undo").toBe(moves);
  });
});

it("doesn't limit targets with typed percentages to reads or writes", () => {
  const { edges } = sketchFrom(`${both} -> gateway -> search service 50%, checkout service 30%, payment service`);
  expect([...edges.values()].slice(1).map(({ settings }) => settings)).toEqual(
    [0.5, 0.3, 0.2].map((weight) => ({ weight })),
  );
});

it("sends a journey only to the router's target whose calls name it", () => {
  const sketch = sketchFrom(`${both} -> gateway -> menu, cart`);
  const edge = { id: "gateway-to-cart", source: "gateway", target: "cart", settings: { calls: { "users-writes": 1 } } };
  const { edges } = inferTraffic({ ...sketch, edges: new Map(sketch.edges).set(edge.id, edge) });
  expect(edges.get("gateway-to-menu")?.settings).toEqual({ calls: { "users-reads": 1 } });
});
