import { describe, expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Command, Design } from "../document.ts";
import { translate, zeroPoint } from "../geometry/box.ts";
import { nextId } from "../ids.ts";
import { absolutePosition } from "../queries.ts";
import { addAnnotation, updateAnnotation } from "./annotation-commands.ts";
import { reorderEdge } from "./edge-commands.ts";
import { setParent } from "./group-commands.ts";
import { duplicateItems } from "./insert-copies.ts";
import { addJourney, removeJourney, updateJourney } from "./journey-commands.ts";
import { moveNodes } from "./move-nodes.ts";
import { changeKind, renameNode } from "./node-commands.ts";
import { removeItems } from "./remove-items.ts";
import { resizeContainer } from "./resize-container.ts";
import { addScenario, removeScenario, updateScenario } from "./scenario-commands.ts";
import { setEdgeSetting, setSetting } from "./setting-commands.ts";

/** Returns the design after the command. Throws if the command is rejected. */
function applyCommand<Args>(before: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(before, args);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  return outcome.value;
}

function rejectionOf<Args>(before: Design, command: Command<Args>, args: Args): string {
  const outcome = command(before, args);
  return outcome.ok ? "accepted" : `${outcome.problem.code} ${outcome.problem.path}`;
}

const shop = design("client 100/s -> api -> cache(hitRatio 0.9)", "api -> db", "zone: cache db", "region: zone");

describe("positioning", () => {
  test("moveNodes preserves the identity of nodes that don't move", () => {
    const positions = new Map([
      ["api", { x: 7, y: 8 }],
      ["db", { x: 300, y: 0 }],
    ]);
    const moved = applyCommand(shop, moveNodes, { positions });
    expect(moved.nodes.get("api")?.position).toEqual({ x: 7, y: 8 });
    expect(moved.nodes.get("db")).toBe(shop.nodes.get("db"));
    expect(moved.nodes.get("cache")).toBe(shop.nodes.get("cache"));
  });

  test("setParent preserves absolute positions", () => {
    for (const parent of ["zone", "region", null]) {
      const moved = applyCommand(shop, setParent, { ids: ["api", "cache"], parent, kinds });
      for (const id of ["api", "cache"]) {
        expect(absolutePosition(moved, id)).toEqual(absolutePosition(shop, id));
        expect(moved.nodes.get(id)?.parent ?? null).toBe(parent);
      }
    }
  });

  test("setParent leaves the contents of a selected group inside it", () => {
    const moved = applyCommand(shop, setParent, { ids: ["zone", "cache"], parent: null, kinds });
    expect(moved.nodes.get("cache")?.parent).toBe("zone");
    expect(moved.nodes.get("zone")?.parent).toBeUndefined();
  });

  test("resizeContainer doesn't move the contents if the top-left corner moves", () => {
    const resized = applyCommand(shop, resizeContainer, {
      id: "zone",
      size: { width: 900, height: 400 },
      position: { x: 350, y: -60 },
    });
    expect(resized.nodes.get("zone")).toMatchObject({
      size: { width: 900, height: 400 },
      position: { x: 350, y: -60 },
    });
    expect(absolutePosition(resized, "cache")).toEqual(absolutePosition(shop, "cache"));
  });
});

describe("settings", () => {
  test("setSetting sets a value, and resets it to the default if given undefined", () => {
    const set = applyCommand(shop, setSetting, { id: "api", key: "instances", value: 4, kinds });
    expect(set.nodes.get("api")?.settings).toEqual({ instances: 4 });
    const reset = applyCommand(set, setSetting, { id: "api", key: "instances", value: undefined, kinds });
    expect(reset.nodes.get("api")).toEqual(shop.nodes.get("api"));
    expect(applyCommand(set, setSetting, { id: "api", key: "instances", value: 4, kinds })).toBe(set);
  });

  test("setEdgeSetting sets and clears per-journey calls and a circuit breaker", () => {
    const byJourney = applyCommand(shop, setEdgeSetting, { id: "e1", key: "calls", value: { client: 2 } });
    const withBreaker = applyCommand(byJourney, setEdgeSetting, {
      id: "e1",
      key: "circuitBreaker",
      value: { openMs: 100 },
    });
    expect(withBreaker.edges.get("e1")?.settings).toEqual({ calls: { client: 2 }, circuitBreaker: { openMs: 100 } });
    const cleared = ["calls", "circuitBreaker"].reduce(
      (current, key) => applyCommand(current, setEdgeSetting, { id: "e1", key, value: undefined }),
      withBreaker,
    );
    expect(cleared.edges.get("e1")).toEqual(shop.edges.get("e1"));
  });

  test("changeKind retains the settings that the new kind supports", () => {
    const sized = applyCommand(shop, setSetting, { id: "cache", key: "instances", value: 3, kinds });
    const all = applyCommand(sized, changeKind, { id: "cache", kind: "database", kinds });
    expect(all.nodes.get("cache")).toMatchObject({ kind: "database", settings: { instances: 3 }, parent: "zone" });
    const none = applyCommand(sized, changeKind, { id: "cache", kind: "database", keep: ["hitRatio"], kinds });
    expect(none.nodes.get("cache")?.settings).toBeUndefined();
  });

  test("renameNode removes the name if the text is blank", () => {
    const named = applyCommand(shop, renameNode, { id: "api", name: "API" });
    expect(named.nodes.get("api")?.name).toBe("API");
    expect(applyCommand(named, renameNode, { id: "api", name: "  " }).nodes.get("api")).toEqual(shop.nodes.get("api"));
  });
});

describe("removal", () => {
  const note = { id: "note", type: "note", parent: "zone", text: "warm", position: { x: 1, y: 1 } } as const;
  const scenario = {
    id: "s",
    effects: [
      { type: "down", target: "cache" },
      { type: "down", target: "api" },
    ],
  } as const;
  const withNote = applyCommand(applyCommand(shop, addAnnotation, { annotation: note, kinds }), addScenario, {
    scenario,
  });
  const full = applyCommand(withNote, setEdgeSetting, { id: "e3", key: "of", value: "cache" });

  test("removing a group also removes its contents, their edges, and references to them", () => {
    const remaining = applyCommand(full, removeItems, { ids: ["zone"] });
    expect([...remaining.nodes.keys()]).toEqual(["client", "api", "region"]);
    expect([...remaining.edges.keys()]).toEqual(["e1"]);
    expect(remaining.annotations.size).toBe(0);
    expect(remaining.scenarios.get("s")?.effects).toEqual([{ type: "down", target: "api" }]);
  });

  test("removing a group with the lift option leaves its contents in position", () => {
    const remaining = applyCommand(full, removeItems, { ids: ["zone"], children: "lift" });
    expect([...remaining.nodes.keys()]).toEqual(["client", "api", "cache", "db", "region"]);
    for (const id of ["cache", "db", "note"]) {
      expect(absolutePosition(remaining, id)).toEqual(absolutePosition(full, id));
      expect((remaining.nodes.get(id) ?? remaining.annotations.get(id))?.parent).toBe("region");
    }
    expect(remaining.edges).toEqual(full.edges);
  });

  test("removing a cache clears edge references to it", () => {
    const remaining = applyCommand(full, removeItems, { ids: ["cache"] });
    expect(remaining.edges.get("e3")).toEqual({ id: "e3", source: "api", target: "db" });
  });

  test("removing a client also removes its journeys and their call counts", () => {
    const split = applyCommand(full, setEdgeSetting, { id: "e2", key: "calls", value: { client: 2 } });
    const sourceless = applyCommand(split, removeItems, { ids: ["client"] });
    expect(sourceless.journeys.size).toBe(0);
    expect(sourceless.edges.get("e2")?.settings).toEqual({ calls: {} });
    expect(applyCommand(split, removeJourney, { id: "client" }).edges.get("e2")?.settings).toEqual({ calls: {} });
  });
});

describe("ordering, duplication, and records", () => {
  test("reorderEdge moves an edge only among edges with the same source", () => {
    const before = design("a1 -> b1", "c1 -> d1", "a1 -> e1x", "a1 -> f1");
    const moved = applyCommand(before, reorderEdge, { id: "e4", index: 0 });
    expect([...moved.edges.keys()]).toEqual(["e4", "e2", "e1", "e3"]);
  });

  test("duplicateItems assigns new IDs, copies only internal edges, and skips journeys", () => {
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(shop, prefix, reserved);
    const copied = applyCommand(shop, duplicateItems, {
      ids: ["client", "api", "zone"],
      newId,
      offset: { x: 20, y: 20 },
      kinds,
    });
    expect([...copied.nodes.keys()].slice(6)).toEqual(["client-2", "api-2", "cache-2", "db-2", "zone-2"]);
    expect([...copied.edges.values()].slice(3).map(({ source, target }) => `${source} ${target}`)).toEqual([
      "client-2 api-2",
      "api-2 cache-2",
      "api-2 db-2",
    ]);
    expect(copied.nodes.get("cache-2")).toMatchObject({ parent: "zone-2", position: { x: 200, y: 0 } });
    expect(copied.nodes.get("zone-2")?.parent).toBe("region");
    const original = absolutePosition(shop, "zone") ?? zeroPoint;
    expect(absolutePosition(copied, "zone-2")).toEqual(translate(original, { x: 20, y: 20 }));
    expect(copied.journeys).toBe(shop.journeys);
  });

  test("duplicateItems numbers a duplicate's name but doesn't rename its contents", () => {
    const named = applyCommand(applyCommand(shop, renameNode, { id: "api", name: "API 2" }), renameNode, {
      id: "zone",
      name: "A",
    });
    const inZone = applyCommand(named, renameNode, { id: "db", name: "Orders" });
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(inZone, prefix, reserved);
    const copied = applyCommand(inZone, duplicateItems, {
      ids: ["api", "zone"],
      newId,
      offset: { x: 20, y: 20 },
      kinds,
    });
    expect(["api-2", "zone-2", "db-2"].map((id) => copied.nodes.get(id)?.name)).toEqual(["API 3", "A 2", "Orders"]);
  });

  test("duplicateItems throws if the ID generator returns an existing ID", () => {
    const offset = { x: 0, y: 0 };
    expect(() => duplicateItems(shop, { ids: ["api"], newId: () => "api", offset, kinds })).toThrow("duplicate ID");
  });

  test("a journey can have the same ID as a node, as in files", () => {
    const journey = { id: "api", source: "client" };
    expect(applyCommand(shop, addJourney, { journey }).journeys.get("api")).toEqual(journey);
    expect(rejectionOf(shop, addJourney, { journey: { id: "client", source: "client" } })).toBe(
      "duplicate-id $.journeys[1].id",
    );
  });

  test("updates replace a whole journey, annotation, or scenario", () => {
    const journey = { id: "client", source: "client", operation: "write" } as const;
    expect(applyCommand(shop, updateJourney, { journey }).journeys.get("client")).toEqual(journey);
    const withNote = applyCommand(shop, addAnnotation, { annotation: { id: "n", type: "note", text: "a" }, kinds });
    const annotation = { id: "n", type: "note", text: "b" } as const;
    expect(applyCommand(withNote, updateAnnotation, { annotation, kinds }).annotations.get("n")).toEqual(annotation);
    const withScenario = applyCommand(shop, addScenario, { scenario: { id: "s" } });
    const scenario = { id: "s", effects: [{ type: "traffic", amount: 3 }] } as const;
    expect(applyCommand(withScenario, updateScenario, { scenario }).scenarios.get("s")).toEqual(scenario);
    expect(applyCommand(withScenario, removeScenario, { id: "s" }).scenarios.size).toBe(0);
  });

  test("updateScenario adds, reschedules, changes, removes, and validates effects", () => {
    const first = { type: "down", target: "zone", atMs: 30_000, forMs: 10_000 } as const;
    const second = { type: "slow", target: "db", amount: 5, atMs: 0 } as const;
    const withScenario = applyCommand(shop, addScenario, {
      scenario: { id: "s", name: "Zone lost", effects: [first] },
    });
    const both = { id: "s", name: "Zone lost", effects: [{ ...first, atMs: 45_000 }, second] } as const;
    expect(applyCommand(withScenario, updateScenario, { scenario: both }).scenarios.get("s")).toEqual(both);
    const { forMs: _, ...permanent } = first;
    const one = { id: "s", effects: [permanent] } as const;
    expect(
      applyCommand(applyCommand(withScenario, updateScenario, { scenario: both }), updateScenario, { scenario: one }),
    ).toEqual({
      ...shop,
      scenarios: new Map([["s", one]]),
    });
    const partition = { id: "s", effects: [{ type: "partition", target: "e1", atMs: 1, forMs: 0 }] } as const;
    expect(applyCommand(withScenario, updateScenario, { scenario: partition }).scenarios.get("s")).toEqual(partition);
    for (const [effect, expected] of [
      [{ ...first, atMs: -1 }, "bad-value $.scenarios[0].effects[0].atMs"],
      [{ ...first, forMs: Number.POSITIVE_INFINITY }, "bad-value $.scenarios[0].effects[0].forMs"],
      [{ ...second, target: "nothing" }, "missing-reference $.scenarios[0].effects[0].target"],
      [{ type: "errors", target: "db", amount: 1.5 }, "bad-value $.scenarios[0].effects[0].amount"],
      [{ type: "traffic", target: "db" }, "not-allowed $.scenarios[0].effects[0].target"],
    ] as const) {
      expect(rejectionOf(withScenario, updateScenario, { scenario: { id: "s", effects: [effect] } })).toBe(expected);
    }
  });
});
