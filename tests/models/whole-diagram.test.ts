import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { Annotation, Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Box, containsPoint, expandBox, routeLength } from "#src/core/design/geometry/box.ts";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { shapes, styleValues } from "#src/core/design/style/style.ts";
import { indexById } from "#src/core/util/collections.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { bySize } from "#tests/support/sample-size.ts";

const runs = { seed: 95, endOnFailure: true, numRuns: bySize({ small: 25, full: 300 }) };
const { isContainer } = kindDirectory;

const word = fc.oneof(
  { weight: 12, arbitrary: fc.stringMatching(/^[a-z]{3,10}$/) },
  { weight: 1, arbitrary: fc.stringMatching(/^[a-z]{20,40}$/) },
);
const text = fc.array(word, { minLength: 1, maxLength: 14 }).map((words) => words.join(" ").slice(0, 200).trim());
const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 2 });
const size = fc.record({ width: fc.integer({ min: 120, max: 300 }), height: fc.integer({ min: 76, max: 200 }) });
const lineStyle = fc.record({
  line: fc.constantFrom(...styleValues.line),
  heads: fc.constantFrom(...styleValues.heads),
});

const nodeTypes: readonly Omit<DesignNode, "id">[] = [
  ...["client", "service", "cache", "relational-database", "region", "boundary"].map((kind) => ({ kind })),
  ...shapes.map((shape) => ({ kind: "undecided", shape })),
  { kind: "region", collapsed: true },
  { kind: "service", cardStyle: "icon" },
];

const cellOf = (index: number) => ({ x: 520 * (index % 3), y: 420 * Math.floor(index / 3) });

/** Has every type of item in a grid, a rectangle behind the first row, and lines between any two items. */
const diagrams: fc.Arbitrary<Design> = fc
  .record({
    nodes: fc.array(fc.tuple(fc.constantFrom(...nodeTypes), text, optional(text), optional(size)), {
      minLength: 2,
      maxLength: 6,
    }),
    notes: fc.array(fc.tuple(fc.constantFrom("note", "text", "frame"), text), { minLength: 1, maxLength: 3 }),
    edges: fc.array(fc.tuple(fc.nat(), fc.nat(), text, lineStyle), { minLength: 1, maxLength: 6 }),
    arrows: fc.array(fc.tuple(fc.nat(), fc.nat(), text), { maxLength: 2 }),
    backdropName: text,
  })
  .map((parts) => {
    const items = parts.nodes.map(([type, name, description, size], index): DesignNode => {
      const position = cellOf(index);
      return { id: `n${index}`, ...type, name, position, ...(description && { description }), ...(size && { size }) };
    });
    const backdrop: DesignNode = {
      id: "backdrop",
      kind: "undecided",
      shape: "rectangle",
      name: parts.backdropName,
      position: { x: -60, y: -100 },
      size: { width: 1460, height: 380 },
    };
    const nodes = [...items, backdrop];
    const idAt = (index: number): string => nodes[index % nodes.length]?.id ?? "";
    const edges = parts.edges.map(([from, to, name, style], index): DesignEdge => {
      return { id: `e${index}`, source: idAt(from), target: idAt(to), name, drawnOnly: true, ...style };
    });
    const notes = parts.notes.map(
      ([type, text], index): Annotation => ({ id: `a${index}`, type, text, position: cellOf(6 + index) }),
    );
    const arrows = parts.arrows.map(([from, to, text], index): Annotation => {
      const ends = [{ at: idAt(from) }, { at: `a${to % notes.length}` }];
      return { id: `arrow${index}`, type: "arrow", text, position: cellOf(0), ends };
    });
    const annotations = indexById([...notes, ...arrows]);
    return { ...emptyDesign(), nodes: indexById(nodes), edges: indexById(edges), annotations };
  });

function render(design: Design, isSketch = true, fitsColumn = false): string {
  return renderSvg(design, catalog, null, { theme: "light", isSketch, fitsColumn });
}

/** Joins the text that's drawn inside the image. Tooltips don't count. */
function visibleText(svg: string): string {
  const [x = 0, y = 0, width = 0, height = 0] = /viewBox="([^"]*)"/.exec(svg)?.[1]?.split(" ").map(Number) ?? [];
  const texts = [...svg.matchAll(/<text x="([^"]*)" y="([^"]*)"[^>]*>([^<]*)/g)];
  const inside = texts.filter(([, left, top]) =>
    containsPoint({ x, y, width, height }, { x: Number(left), y: Number(top) }),
  );
  return inside.map((match) => match[3]?.replace(/\s/g, "")).join("");
}

test("shows every word of every name, description, label, and note", async () => {
  await fc.assert(
    fc.property(diagrams, fc.boolean(), fc.boolean(), (design, isSketch, fitsColumn) => {
      const shown = visibleText(render(design, isSketch, fitsColumn));
      const written = [
        ...[...design.nodes.values()].flatMap(({ name, description }) => [name, description]),
        ...[...design.edges.values()].map(({ name }) => name),
        ...[...design.annotations.values()].map(({ text }) => text),
      ];
      expect(written.filter((text = "") => !shown.includes(text.replaceAll(" ", "")))).toEqual([]);
    }),
    runs,
  );
});

test("draws every connection on a route of its own, from its source to its target, above a rectangle", async () => {
  await fc.assert(
    fc.property(diagrams, (design) => {
      const scene = sceneOf(design, isContainer);
      const boxes = new Map([...scene.nodeBoxes, ...scene.containers.map(({ id, box }) => [id, box] as const)]);
      const routes = routeScene(scene, catalog);
      for (const { id, source, target } of design.edges.values()) {
        const points = routes.get(id)?.points ?? [];
        expect(routeLength(points)).toBeGreaterThan(20);
        const ends = [boxes.get(source), boxes.get(target)] as readonly Box[];
        const touches = [points.slice(0, 1), points.slice(-1)].map(([point], end) =>
          ends.some((box, index) => index === end && point && containsPoint(expandBox(box, 1), point)),
        );
        expect(touches).toEqual([true, true]);
      }
      const paths = [...routes.values()].map(({ points }) => roundedPath(points));
      expect(paths).toEqual([...new Set(paths)]);
      const belowBackdrop = (svg: string): string => svg.slice(0, svg.indexOf('width="1460"'));
      const [svg, unconnected] = [render(design), render({ ...design, edges: new Map() })];
      const countPaths = (text: string): number => text.split("<path").length;
      expect(countPaths(svg) - countPaths(unconnected)).toBeGreaterThanOrEqual(design.edges.size);
      expect(belowBackdrop(svg).split("</defs>")[1]).not.toContain("<path");
    }),
    runs,
  );
});
