import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { strokeStyleOf } from "#src/analysis/appearance/edge-appearance.ts";
import { drawnStyleOf, routeScene, styledEdges } from "#src/analysis/appearance/styled-edges.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { drawDiagram } from "#src/io/svg/render-svg.ts";
import { findBlockedRoutes, findMergeFaults } from "#tests/support/io/route-faults.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";

test.each([...realisticDesigns, ...generatedDesigns(bySize({ small: 5, full: 20 }))])(
  "$id has no misleading lines or hidden labels",
  ({ open }) => {
    const scene = sceneOf(open(), kindDirectory.isContainer);
    const { design, obstacles } = scene;
    const edges = styledEdges(design, catalog);
    const routes = routeScene(scene, catalog);
    expect(findMergeFaults(edges, routes)).toEqual([]);
    expect(findBlockedRoutes(obstacles, routes)).toEqual([]);

    const name = "REST over TLS";
    const named = { ...design, edges: new Map([...design.edges].map(([id, edge]) => [id, { ...edge, name }])) };
    const { labels } = drawDiagram(named, catalog, null, { theme: "light", isSketch: true });
    expect([...labels.values()].map(({ shape }) => shape.lines.join(" "))).toEqual(edges.map(() => name));
    const taken: Box[] = [...obstacles.values()];
    for (const { center, shape } of labels.values()) {
      const box = { ...shape, x: center.x - shape.width / 2, y: center.y - shape.height / 2 };
      expect(taken.filter((other) => overlaps(box, other))).toEqual([]);
      taken.push(box);
    }
  },
);

test.each(sampleOf(realisticDesigns, 6))("$id draws each connection in the mode that the analysis uses", ({ open }) => {
  const design = open();
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  const { edges } = reportAt(analysis.value, 1, { pathsOf: [], isBrief: true });
  for (const edge of design.edges.values()) {
    const report = edges.find(({ id }) => id === edge.id);
    expect(drawnStyleOf(design, catalog, edge.id), edge.id).toBe(strokeStyleOf(edge, report));
  }
});
