import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { createView } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { duplicateItems } from "#src/core/design/commands/insert-copies.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { copyFragment } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import { connectionName, nodeName } from "#src/core/design/names.ts";
import { mapValues } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { applyMove } from "#tests/models/scaling/offers.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { joiningSets } from "./join-sets.ts";

const app = "users 12k/s -> api";
const balancer = "users 12k/s -> lb";

function idOf(design: Design, name: string): string {
  const id = [...design.nodes.keys()].find((each) => nodeName(design, each).toLowerCase() === name);
  if (id === undefined) throw new Error(`No component is named ${name}`);
  return id;
}

function duplicate(design: Design, names: string, move?: Parameters<Session["duplicateSelection"]>[0]): Design {
  const { session } = openSession(withLayout(design));
  const before = session.getDesign();
  session.select(
    names.split(", ").map((name) => idOf(design, name)),
    [],
  );
  session.duplicateSelection(move);
  const after = session.getDesign();
  expect(readDesignFile(printDesignFile(after), kindDirectory).ok).toBe(true);
  session.undo();
  expect(session.getDesign()).toEqual(before);
  return after;
}

function ratesByName(design: Design): Readonly<Record<string, number | undefined>> {
  const rates = callRates(design);
  const edges = [...design.edges.values()];
  return Object.fromEntries(edges.map((edge) => [connectionName(design, edge).toLowerCase(), rates[edge.id]]));
}

function withRoutes(design: Design): Design {
  const journeys = mapValues(design.journeys, (journey) => ({
    ...journey,
    route: [...design.nodes.keys()]
      .map((caller) => ({ caller, calls: journeyCallsOf(design, catalog, journey.id, caller) }))
      .filter(({ calls }) => calls.length > 0),
  }));
  return { ...design, journeys };
}

const numbered = (count: number, line: (number: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index + 1)).join("; ");

/** Each diagram is a function of its member count. The last member is duplicated. */
const diagrams: readonly (readonly [
  name: string,
  members: string,
  member: (number: number) => string,
  rest: string,
])[] = [
  ["shards", "shard #", (n) => `api -> shard ${n}`, app],
  ["shards under a database", "shard #", (n) => `postgres -> shard ${n}`, `${app} -> postgres`],
  ["servers", "server #", (n) => `lb -> server ${n} -> redis, postgres`, balancer],
  ["workers", "worker #", (n) => `queue -> worker ${n} -> shard 1, shard 2`, `${app} -> queue`],
  ["replicas", "replica #", (n) => `postgres -> replica ${n}`, `${app} -> postgres`],
  ["called replicas", "replica #", (n) => `postgres -> replica ${n}; api -> replica ${n}`, `${app} -> postgres`],
  ["backward replicas", "replica #", (n) => `api -> replica ${n} -> postgres`, `${app} -> postgres`],
  ["shards with replicas", "shard #, replica #", (n) => `api -> shard ${n} -> replica ${n}`, app],
  [
    "shards with called replicas",
    "shard #, replica #",
    (n) => `api -> shard ${n} -> replica ${n}; api -> replica ${n}`,
    app,
  ],
  ["two tiers", "web #, app #", (n) => `lb -> web ${n} -> app ${n} -> postgres`, balancer],
];

describe.each(diagrams)("duplicating one of the %s", (_, members, member, rest) => {
  it.each([1, 2])("equals drawing one more than %i, also if routes list the calls", (count) => {
    const design = sketchFrom(`${rest}; ${numbered(count, member)}`);
    const expected = ratesByName(sketchFrom(`${rest}; ${numbered(count + 1, member)}`));
    const names = members.replaceAll("#", String(count));
    expect(ratesByName(duplicate(design, names))).toEqual(expected);
    expect(ratesByName(duplicate(withRoutes(design), names)), "with routes").toEqual(expected);
  });
});

it.each([
  ["cache", "api -> cache #", `${app} -> cache 1, cache 2, postgres`],
  ["lb", "users -> lb # -> api", "users 12k/s -> lb 1, lb 2; lb 1 -> api; lb 2 -> api"],
])("a dragged copy of a %s joins its set", (name, member, text) => {
  const expected = ratesByName(sketchFrom(`${text}; ${member.replace("#", "3")}`));
  const move = { by: { x: 0, y: 900 }, container: null };
  expect(ratesByName(duplicate(sketchFrom(text), `${name} 1`, move))).toEqual(expected);
});

it.each([
  ["a service", `${app}; api -> shard 1: 50%; api -> shard 2`, "shard", [6000, 3000, 3000]],
  ["a service with no remainder", `${app}; api -> shard 1: 75%; api -> shard 2: 25%`, "shard", [9000, 3000, 0]],
  ["a balancer", `${balancer}; lb -> web 1: 50%; lb -> web 2`, "web", [6000, 3000, 3000]],
  ["a balancer with no remainder", `${balancer}; lb -> web 1: 75%; lb -> web 2: 25%`, "web", [9000, 3000, 0]],
  ["a balancer with a rate", `${balancer}; lb -> web 1: 6k/s; lb -> web 2`, "web", [6000, 3000, 3000]],
])("the copy shares what the user's values leave at %s", (_, text, name, expected) => {
  for (const design of [sketchFrom(text), withRoutes(sketchFrom(text))]) {
    const rates = Object.values(ratesByName(duplicate(design, `${name} 1`)));
    expect(rates.slice(1)).toEqual(expected);
  }
});

it("keeps a target group that the user set", () => {
  const design = sketchFrom(`${app} -> orders db, users db`);
  const edges = mapValues(design.edges, (edge) =>
    edge.source === "api" ? { ...edge, settings: { ...edge.settings, targetGroup: "main" } } : edge,
  );
  const after = duplicate({ ...design, edges }, "orders db");
  expect([...after.edges.values()].at(-1)?.settings?.["targetGroup"]).toBe("main");
  expect(findSets(after, catalog).get("orders-db")?.members).toHaveLength(3);
});

it("gives a shard's copy its share after a fix added a cache", () => {
  const design = sketchFrom(`${balancer} -> service 1, service 2 -> shard 1, shard 2, shard 3`);
  const cached = applyMove(design, { type: "cache", node: "shard-1" }) ?? design;
  const rates = ratesByName(duplicate(cached, "shard 3"));
  expect(rates).toMatchObject({ "service 1 → shard 1": 420, "service 2 → shard 4": 420 });
});

it("leaves a replica with its own shard", () => {
  const design = sketchFrom(`${app} -> shard 1, shard 2; shard 1 -> replica 1`);
  const added = Object.keys(ratesByName(duplicate(design, "shard 1"))).slice(design.edges.size);
  expect(added).toEqual(["api → shard 3"]);
});

it.each([
  ["called", "api -> replica #; shard @ -> replica #"],
  ["backward", "api -> replica # -> shard @"],
])("gives a shard's copy its share of reads and writes beside %s replicas", (_, line) => {
  const replicas = numbered(4, (n) => line.replaceAll("#", `${n}`).replace("@", `${Math.ceil(n / 2)}`));
  const design = sketchFrom(`${app} -> shard 1, shard 2; ${replicas}`);
  for (const original of [design, withRoutes(design)]) {
    const once = duplicate(original, "shard 2");
    expect(once.edges.size).toBe(design.edges.size + 1);
    expect(ratesByName(once)).toMatchObject({ "api → shard 1": 400, "api → shard 3": 4000, "api → replica 1": 1800 });
    const twice = ratesByName(duplicate(once, "shard 3"));
    expect(twice).toMatchObject({ "api → shard 3": 3000, "api → shard 4": 3000, "api → replica 4": 1350 });
  }
});

it.each([
  ["users -> api -> shard 1", "shard 1"],
  ["api -> shard 1, shard 2", "shard 2"],
  ["users -> api -> cache 1, cache 2", "cache 2"],
  [`${app}; worker -> shard 1`, "shard 1"],
])("connects the copy before any traffic reaches %s", (text, name) => {
  const design = sketchFrom(text);
  const after = duplicate(design, name);
  expect(after.edges.size).toBe(design.edges.size + 1);
  expect(after.journeys).toEqual(design.journeys);
});

it.each([
  ["a lone database", `${app} -> postgres`, "postgresql", 0],
  ["a server that another caller would call twice", `${balancer} -> web; api -> web: 2 calls`, "web", 0],
  ["a lone service", `${app} -> postgres`, "api", 0],
  [
    "a balancer with its servers",
    `${balancer} -> web 1, web 2; web 1 -> db; web 2 -> db`,
    "load balancer, web 1, web 2",
    2,
  ],
])("doesn't connect the copy of %s", (_, text, names, innerCount) => {
  const design = sketchFrom(text);
  expect(duplicate(design, names).edges.size).toBe(design.edges.size + innerCount);
});

it("doesn't add the copy's hidden callers to a view", () => {
  const model = withLayout(sketchFrom(`${app} -> shard 1, shard 2`));
  const ids = ["shard-1"];
  const view = createView(model, { name: "Shards", members: ["shard-1", "shard-2"] });
  const diagram = diagramOf({ ...model, views: put(model.views, view) }, view);
  const newId = (prefix: string, reserved: ReadonlySet<string>): string => nextId(diagram, prefix, reserved);
  const command = joiningSets(duplicateItems, copyFragment(diagram, ids));
  const result = command(diagram, { ids, newId, offset: { x: 32, y: 32 }, kinds: kindDirectory });
  if (!result.ok) throw new Error(result.problem.message);
  expect(result.value.edges.size).toBe(model.edges.size + 1);
  expect(result.value.views.get(view.id)?.members).toHaveLength(3);
});
