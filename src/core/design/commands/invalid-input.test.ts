import { describe, expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Command, Design } from "../document.ts";
import { addAnnotation } from "./annotation-commands.ts";
import { setReason } from "./decision-commands.ts";
import { renameDesign, setRequirements } from "./design-commands.ts";
import { addEdge, renameEdge, reorderEdge } from "./edge-commands.ts";
import { setParent } from "./group-commands.ts";
import { duplicateItems } from "./insert-copies.ts";
import { addJourney, removeJourney, updateJourney } from "./journey-commands.ts";
import { moveNodes } from "./move-nodes.ts";
import { addNode, changeKind, renameNode } from "./node-commands.ts";
import { removeItems } from "./remove-items.ts";
import { resizeContainer } from "./resize-container.ts";
import { reconnectEdge } from "./rewire-commands.ts";
import { addScenario, removeScenario, updateScenario } from "./scenario-commands.ts";
import { setEdgeSetting, setSetting } from "./setting-commands.ts";

function rejectionOf<Args>(before: Design, command: Command<Args>, args: Args): string {
  const outcome = command(before, args);
  return outcome.ok ? "accepted" : `${outcome.problem.code} ${outcome.problem.path}`;
}

const shop = design("client 100/s -> api -> cache(hitRatio 0.9)", "api -> db", "zone: cache db", "region: zone");

describe("commands reject invalid input with a single error", () => {
  test.each<readonly [what: string, refused: string, expected: string]>([
    [
      "a node with a duplicate ID",
      rejectionOf(shop, addNode, { node: { id: "api", kind: "cache" }, kinds }),
      "duplicate-id $.nodes[6].id",
    ],
    [
      "a node of an unknown kind",
      rejectionOf(shop, addNode, { node: { id: "n", kind: "x" }, kinds }),
      "unknown-kind $.nodes[6].kind",
    ],
    [
      "a node inside a cache",
      rejectionOf(shop, addNode, { node: { id: "n", kind: "cache", parent: "cache" }, kinds }),
      "not-allowed $.nodes[6].parent",
    ],
    [
      "a node with an invalid setting",
      rejectionOf(shop, addNode, { node: { id: "n", kind: "cache", settings: { hitRatio: 2 } }, kinds }),
      "bad-value $.nodes[6].settings.hitRatio",
    ],
    [
      "an edge to a missing node",
      rejectionOf(shop, addEdge, { edge: { id: "e9", source: "api", target: "x" } }),
      "missing-reference $.edges[3].target",
    ],
    [
      "an edge with a duplicate ID",
      rejectionOf(shop, addEdge, { edge: { id: "db", source: "api", target: "db" } }),
      "duplicate-id $.edges[3].id",
    ],
    [
      "an infinite position",
      rejectionOf(shop, moveNodes, { positions: new Map([["db", { x: Number.POSITIVE_INFINITY, y: 0 }]]) }),
      "bad-value $.nodes[3].position.x",
    ],
    [
      "moving a missing node",
      rejectionOf(shop, moveNodes, { positions: new Map([["x", { x: 0, y: 0 }]]) }),
      "missing-reference $.nodes",
    ],
    [
      "a group with zero width",
      rejectionOf(shop, resizeContainer, { id: "zone", size: { width: 0, height: 9 } }),
      "bad-value $.nodes[4].size.width",
    ],
    [
      "a region inside its own zone",
      rejectionOf(shop, setParent, { ids: ["region"], parent: "zone", kinds }),
      "not-allowed $.nodes[5].parent",
    ],
    [
      "a parent that isn't a group",
      rejectionOf(shop, setParent, { ids: ["api"], parent: "db", kinds }),
      "not-allowed $.nodes",
    ],
    [
      "a node name of 201 characters",
      rejectionOf(shop, renameNode, { id: "api", name: "x".repeat(201) }),
      "too-large $.nodes[1].name",
    ],
    [
      "an edge name of 201 characters",
      rejectionOf(shop, renameEdge, { id: "e2", name: "x".repeat(201) }),
      "too-large $.edges[1].name",
    ],
    ["a design name of 201 characters", rejectionOf(shop, renameDesign, { name: "x".repeat(201) }), "too-large $.name"],
    [
      "a reason of 10,001 characters",
      rejectionOf(shop, setReason, { id: "api", reason: "x".repeat(10_001) }),
      "too-large $.nodes[1].reason",
    ],
    [
      "a ratio above 1",
      rejectionOf(shop, setSetting, { id: "cache", key: "hitRatio", value: 1.1, kinds }),
      "bad-value $.nodes[2].settings.hitRatio",
    ],
    [
      "__proto__ as a setting key",
      rejectionOf(shop, setSetting, { id: "cache", key: "__proto__", value: {}, kinds }),
      "unknown-key $.nodes[2].settings.__proto__",
    ],
    [
      "a negative call count",
      rejectionOf(shop, setEdgeSetting, { id: "e1", key: "calls", value: -1 }),
      "bad-value $.edges[0].settings.calls",
    ],
    [
      "an unknown edge setting",
      rejectionOf(shop, setEdgeSetting, { id: "e1", key: "speed", value: 1 }),
      "unknown-key $.edges[0].settings.speed",
    ],
    [
      "reconnecting an edge to a missing node",
      rejectionOf(shop, reconnectEdge, { id: "e1", target: "x", kinds }),
      "missing-reference $.edges[0].target",
    ],
    [
      "changing a nonempty zone to a cache",
      rejectionOf(shop, changeKind, { id: "zone", kind: "cache", kinds }),
      "not-allowed $.nodes[4].kind",
    ],
    [
      "changing to an unknown kind",
      rejectionOf(shop, changeKind, { id: "api", kind: "x", kinds }),
      "unknown-kind $.nodes[1].kind",
    ],
    ["removing a missing item", rejectionOf(shop, removeItems, { ids: ["x"] }), "missing-reference $.nodes"],
    [
      "a journey from a missing node",
      rejectionOf(shop, addJourney, { journey: { id: "j", source: "x" } }),
      "missing-reference $.journeys[1].source",
    ],
    [
      "updating a missing journey",
      rejectionOf(shop, updateJourney, { journey: { id: "j", source: "api" } }),
      "missing-reference $.journeys",
    ],
    ["removing a missing journey", rejectionOf(shop, removeJourney, { id: "j" }), "missing-reference $.journeys"],
    ["an out-of-range edge index", rejectionOf(shop, reorderEdge, { id: "e2", index: 2 }), "bad-value $.edges[1]"],
    [
      "a note inside a cache",
      rejectionOf(shop, addAnnotation, { annotation: { id: "n", type: "note", parent: "cache" }, kinds }),
      "not-allowed $.annotations[0].parent",
    ],
    [
      "a scenario with a missing target",
      rejectionOf(shop, addScenario, { scenario: { id: "s", effects: [{ type: "down", target: "x" }] } }),
      "missing-reference $.scenarios[0].effects[0].target",
    ],
    [
      "updating a missing scenario",
      rejectionOf(shop, updateScenario, { scenario: { id: "s" } }),
      "missing-reference $.scenarios",
    ],
    ["removing a missing scenario", rejectionOf(shop, removeScenario, { id: "s" }), "missing-reference $.scenarios"],
    [
      "a negative budget",
      rejectionOf(shop, setRequirements, { requirements: { monthlyBudget: -1 } }),
      "bad-value $.requirements.monthlyBudget",
    ],
    [
      "duplicating a missing item",
      rejectionOf(shop, duplicateItems, { ids: ["x"], newId: () => "y", offset: { x: 0, y: 0 }, kinds }),
      "missing-reference $.nodes",
    ],
  ])("%s", (_label, actual, expected) => {
    expect(actual).toBe(expected);
  });
});
