import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { setDesignCardStyle } from "#src/analysis/editing/drawing/fit-card-styles.ts";
import { resizeItem } from "#src/analysis/editing/drawing/resize-item.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Annotation, Design, DesignEdge, DesignNode, Position } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Box, bottomOf, overlaps, rightOf } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { iconCardSize } from "#src/core/design/node-sizes.ts";
import { nameSides, sides, styleValues } from "#src/core/design/style/style.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { type RenderOptions, renderSvg } from "#src/io/svg/render-svg.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { awsStore, fiveComponents } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { solve } from "#tests/support/solved-state.ts";

const plain = { theme: "light" } as const;
const sketch = (design: Design, options?: Partial<RenderOptions>) =>
  renderSvg(design, catalog, null, { ...plain, isSketch: true, ...options });
const numbersIn = (svg: string, pattern: RegExp) =>
  [...svg.matchAll(pattern)].map((match) => match.slice(1).map(Number) as [number, number, number, number]);

/** Reads each component's icon, text, and rectangles from the image, so it doesn't share the layout's arithmetic. */
function visibleBoxes(svg: string): Box[] {
  const components = svg.split("<g><title>").slice(1);
  return components.flatMap((markup) => {
    const icons = numbersIn(
      markup,
      /<g transform="translate\(([-\d.]+) ([-\d.]+)\) scale\(([\d.]+)\)"[^>]*><(?:path|rect)/g,
    )
      .slice(0, 1)
      .map(([x, y, scale]) => ({ x, y, width: 34 * scale, height: 34 * scale }));
    const rectangles = numbersIn(markup, /<rect x="([-\d.]+)" y="([-\d.]+)" width="([\d.]+)" height="([\d.]+)"/g).map(
      ([x, y, width, height]) => ({ x, y, width, height }),
    );
    const lines = [...markup.matchAll(/<text x="([-\d.]+)" y="([-\d.]+)" font-size="([\d.]+)"([^>]*)>([^<]*)/g)].map(
      ([, x, y, size, rest = "", text = ""]) => {
        const width = textWidth(text, Number(size), rest.includes("600") ? 600 : 400);
        const shift = rest.includes("middle") ? width / 2 : rest.includes('"end"') ? width : 0;
        return { x: Number(x) - shift, y: Number(y) - 0.95 * Number(size), width, height: 1.2 * Number(size) };
      },
    );
    return [...icons, ...rectangles, boundingBoxOf(lines)];
  });
}

function distanceTo(box: Box, { x, y }: Position): number {
  return Math.hypot(Math.max(box.x - x, 0, x - rightOf(box)), Math.max(box.y - y, 0, y - bottomOf(box)));
}

/** Returns the arrowheads that are more than 4 units from anything visible. */
function strayTips(svg: string, expectedCount: number): Position[] {
  const boxes = visibleBoxes(svg);
  const tips = numbersIn(svg, /transform="translate\(([-\d.]+) ([-\d.]+)\) rotate/g).map(([x, y]) => ({ x, y }));
  expect(tips).toHaveLength(expectedCount);
  return tips.filter((tip) => boxes.every((box) => distanceTo(box, tip) > 4));
}

const name = fc
  .array(fc.stringMatching(/^[a-z]{2,12}$/), { minLength: 1, maxLength: 4 })
  .map((words) => words.join(" "));
const nodeStyle: fc.Arbitrary<Partial<DesignNode>> = fc.oneof(
  fc.constant({}),
  fc.constant({ cardStyle: "icon", size: iconCardSize } as const),
  fc.record(
    {
      cardStyle: fc.constant("icon" as const),
      size: fc.record({ width: fc.integer({ min: 120, max: 240 }), height: fc.integer({ min: 76, max: 200 }) }),
      highlight: fc.constant("red" as const),
    },
    { requiredKeys: ["cardStyle", "size"] },
  ),
  fc.record({
    cardStyle: fc.constant("icon" as const),
    size: fc.constant({ width: 64, height: 64 }),
    nameSide: fc.constantFrom(...nameSides),
    fontSize: fc.integer({ min: 12, max: 20 }),
  }),
);
const jitter = fc.integer({ min: 0, max: 80 });
const side = fc.constantFrom(...sides);
const line = fc.record(
  { line: fc.constantFrom(...styleValues.line), sourceSide: side, targetSide: side },
  { requiredKeys: ["line"] },
);

const diagrams = fc
  .record({
    nodes: fc.array(fc.tuple(nodeStyle, name, jitter, jitter), { minLength: 2, maxLength: 9 }),
    lines: fc.array(fc.tuple(fc.nat(), fc.nat(), line, fc.boolean()), { minLength: 1, maxLength: 12 }),
  })
  .map(({ nodes, lines }): Design => {
    const items = nodes.map(([style, name, x, y], index): DesignNode => {
      const position = { x: 560 * (index % 3) + x, y: 480 * Math.floor(index / 3) + y };
      return { id: `n${index}`, kind: "service", name, position, ...style };
    });
    const edges: DesignEdge[] = [];
    const arrows: Annotation[] = [];
    for (const [index, [from, step, style, isArrow]] of lines.entries()) {
      const source = `n${from % items.length}`;
      const target = `n${(from + 1 + (step % (items.length - 1))) % items.length}`;
      const common = { id: `line${index}`, heads: "both", ...style } as const;
      const ends = [{ at: source }, { at: target }] as const;
      if (isArrow) arrows.push({ ...common, type: "arrow", position: { x: 0, y: 0 }, ends });
      else edges.push({ ...common, source, target });
    }
    return { ...emptyDesign(), nodes: indexById(items), edges: indexById(edges), annotations: indexById(arrows) };
  });

test("every line ends within 4 units of a visible icon, name, or card", async () => {
  await fc.assert(
    fc.property(diagrams, fc.constantFrom(1, 0.7, 0.5, 0.3), (design, zoom) => {
      const lineCount = design.edges.size + design.annotations.size;
      expect(strayTips(sketch(design, { zoom }), 2 * lineCount)).toEqual([]);
    }),
    { seed: 115, endOnFailure: true, numRuns: bySize({ small: 60, full: 2000 }) },
  );
});

const asIcons = (design: Design) => required(valueOrNull(setDesignCardStyle(design, { cardStyle: "icon" })), "icons");

test.each([1, 1000])("lines end at icons that show metrics, at %d times the load", (load) => {
  const design = asIcons(fiveComponents.open());
  const edges = [...design.edges.values()].map((edge) => ({ ...edge, heads: "both", sourceSide: "bottom" }) as const);
  const turned = { ...design, edges: indexById(edges) };
  const svg = renderSvg(turned, catalog, solve(turned, load).report, plain);
  expect(strayTips(svg, 2 * edges.length)).toEqual([]);
});

test("the names of a cloud diagram have one size, of at least 10 px in an 800 px column", () => {
  const svg = sketch(awsStore.open(), { fitsColumn: true, hasLegend: true });
  const names = svg.split("<g><title>").slice(1);
  const sizes = new Set(names.map((markup) => Number(/font-size="([\d.]+)"/.exec(markup)?.[1])));
  const width = Number(/ width="([\d.]+)"/.exec(svg)?.[1]);
  expect(names).toHaveLength(20);
  expect(sizes.size).toBe(1);
  expect((Math.min(...sizes) * 800) / width).toBeGreaterThanOrEqual(10);
});

test("names stop growing before they touch", () => {
  const icon = { kind: "service", cardStyle: "icon", size: iconCardSize, name: "Checkout" } as const;
  const nodes = [0, 140, 3000].map((x) => ({ ...icon, id: `n${x}`, position: { x, y: 0 } }));
  const svg = sketch({ ...emptyDesign(), nodes: indexById(nodes) }, { fitsColumn: true });
  const [, first, , second] = visibleBoxes(svg) as [Box, Box, Box, Box];
  expect(first.width).toBeGreaterThan(110);
  expect(overlaps(first, second)).toBe(false);
});

test("components that text or a fix adds follow the design's style, and cover no other", () => {
  const icons = asIcons(fiveComponents.open());
  const typed = editText(icons, `${showText(icons).text}\nmailer -> smtp\n`).design;
  const fixed = applyEdit(icons, { edit: { newNodes: [{ id: "cache-2", kind: "cache" }] }, kinds });
  expect(typed.nodes.size).toBe(icons.nodes.size + 2);
  for (const node of [...typed.nodes.values(), valueOrNull(fixed)?.nodes.get("cache-2")])
    expect(node).toMatchObject({ cardStyle: "icon", size: iconCardSize });
  const boxes = [...sceneOf(typed, kinds.isContainer).nodeBoxes.values()];
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlaps(box, other)))).toEqual([]);
});

test("an empty design keeps its style for its first component, and undo restores the cards", () => {
  const empty = emptyDesign();
  const icons = asIcons(empty);
  expect([...editText(icons, "api").design.nodes.values()]).toMatchObject([{ cardStyle: "icon" }]);
  expect(applyChange(icons, invertChange(diffDesigns(empty, icons)))).toEqual(empty);
});

test("components that an import adds follow the design's style", () => {
  const icons = asIcons(fiveComponents.open());
  const { design } = importGraph(graphOf({ search: {} }), {}, icons);
  const added = [...design.nodes.values()].filter(({ id }) => !icons.nodes.has(id));
  expect(added).toMatchObject([{ cardStyle: "icon", size: iconCardSize }]);
});

test("an imported icon can stay small, and loses its exact look as a card", () => {
  const node = { id: "a", kind: "service", cardStyle: "icon", nameSide: "none", position: { x: 0, y: 0 } } as const;
  const design = { ...emptyDesign(), nodes: indexById([{ ...node, textColor: "#ff0000" }]) };
  const size = { width: 32, height: 32 };
  expect(valueOrNull(resizeItem(design, { id: "a", size }))?.nodes.get("a")?.size).toEqual(size);
  const card = valueOrNull(setDesignCardStyle(design, { cardStyle: "card" }))?.nodes.get("a");
  expect(Object.keys(card ?? {})).toEqual(["id", "kind", "position"]);
});
