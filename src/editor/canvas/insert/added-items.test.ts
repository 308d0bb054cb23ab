import { expect, test } from "vitest";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { findAddedItems } from "./added-items.ts";

test("findAddedItems returns only new nodes and edges, at their final positions", () => {
  const before = applyQuickAdd("api -> redis").design;
  const { design: after } = applyQuickAdd("api ~> kafka; eu-west { worker }", before);
  const { nodes, containers, edges } = findAddedItems(before, after);
  expect(nodes.map(({ node }) => node.name)).toEqual(["Kafka", "Worker"]);
  expect(containers.map(({ node }) => node.name)).toEqual(["eu-west"]);
  expect(edges).toHaveLength(1);
  expect(edges[0]?.isDashed).toBe(true);
  const [kafka] = nodes;
  expect({ x: kafka?.box.x, y: kafka?.box.y }).toEqual(after.nodes.get(kafka?.node.id ?? "")?.position);
});

test("findAddedItems includes new notes and nodes that move into a group", () => {
  const before = applyQuickAdd("web -> api -> pg\nvpc { redis }").design;
  const { design: after } = applyQuickAdd("vpc { api } # private\npg # ten years of bookings", before);
  const { nodes, notes } = findAddedItems(before, after);
  expect(notes.map(({ note }) => note.text)).toEqual(["private", "ten years of bookings"]);
  expect(nodes.map(({ node }) => node.name)).toEqual(["API"]);
  // If a new group surrounds nodes that don't move, only the group is previewed.
  const around = findAddedItems(before, applyQuickAdd("eu { web, api }", before).design);
  expect([around.nodes, around.containers.map(({ node }) => node.name)]).toEqual([[], ["EU"]]);
});
