import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene, styledEdges } from "#src/analysis/appearance/styled-edges.ts";
import { type Box, type EdgeRoute, routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { templates } from "#src/io/templates/templates.ts";
import { awsSketch } from "#tests/support/io/aws-sketch.ts";
import { countForeignCrossings, huggingLength } from "#tests/support/io/group-faults.ts";
import { findBlockedRoutes, findMergeFaults } from "#tests/support/io/route-faults.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { range } from "#tests/support/sample-size.ts";

const linesOf = (routes: ReadonlyMap<string, EdgeRoute>) => [...routes.values()].map(({ points }) => points);

test("connections keep clear of borders and of other groups in every template and an AWS sketch", async () => {
  let [near, nearIfIgnored] = [0, 0];
  for (const design of [awsSketch(), ...(await Promise.all(templates.map(({ id }) => templateDesign(id))))]) {
    const scene = sceneOf(design, kindDirectory.isContainer);
    const groups = scene.containers.map(({ box }) => box);
    const lines = linesOf(routeScene(scene, catalog));
    expect(huggingLength(lines, groups, 6), design.name).toBe(0);
    expect(countForeignCrossings(lines, groups), design.name).toBe(0);
    near += huggingLength(lines, groups, 10);
    nearIfIgnored += huggingLength(linesOf(routeEdges(scene.obstacles, styledEdges(design, catalog))), groups, 10);
  }
  expect(near).toBeLessThan(nearIfIgnored / 10);
});

test.each([28, 36])("connections use the gaps in a grid of groups with a padding of %i", (padding) => {
  const groups = range(12).map(
    (i): Box => ({ x: (i % 4) * 330, y: Math.floor(i / 4) * 210, width: 194 + 2 * padding, height: 150 }),
  );
  const boxes = new Map(groups.map(({ x, y }, i) => [`${i}`, { x: x + padding, y: y + 46, width: 194, height: 76 }]));
  let [crossings, crossingsIfIgnored] = [0, 0];
  for (const shift of range(11)) {
    const edges = range(8).map((i) => ({
      id: `${i}`,
      source: `${i}`,
      target: `${(i + shift + 1) % 12}`,
      style: "solid" as const,
    }));
    const routes = routeEdges(boxes, edges, groups);
    expect([...findMergeFaults(edges, routes), ...findBlockedRoutes(boxes, routes)]).toEqual([]);
    expect(huggingLength(linesOf(routes), groups, 3)).toBe(0);
    crossings += countForeignCrossings(linesOf(routes), groups);
    crossingsIfIgnored += countForeignCrossings(linesOf(routeEdges(boxes, edges)), groups);
  }
  expect(crossingsIfIgnored).toBeGreaterThan(20);
  expect(crossings).toBe(0);
});
