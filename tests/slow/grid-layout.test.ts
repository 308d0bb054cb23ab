import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { legibleZoomOf } from "#src/analysis/appearance/card-layout.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nodeName } from "#src/core/design/names.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const { isContainer } = kindDirectory;
const generated = generatedDesigns(bySize({ small: 6, full: 20 }), 30);

function withoutPositions(design: Design): Design {
  return { ...design, nodes: new Map([...design.nodes].map(([id, { position: _, ...node }]) => [id, node])) };
}

function findIllegibleNames(design: Design, target: Size = defaultLayoutTarget): readonly string[] {
  const { bounds, nodeBoxes } = sceneOf(design, isContainer);
  const zoom = Math.min(target.width / bounds.width, target.height / bounds.height);
  return [...nodeBoxes.keys()].map((id) => nodeName(design, id)).filter((name) => legibleZoomOf(name) > zoom);
}

/** Returns the calls that point left and aren't part of a cycle. */
function findBackwardCalls(design: Design): readonly string[] {
  const { nodeBoxes } = sceneOf(design, isContainer);
  const calls = [...design.edges.values()].filter(({ drawnOnly }) => drawnOnly !== true);
  const calleesOf = (id: string) => calls.filter(({ source }) => source === id).map(({ target }) => target);
  const xOf = (id: string) => nodeBoxes.get(id)?.x ?? expect.fail(`${id} has no box`);
  return calls
    .filter(({ source, target }) => xOf(target) < xOf(source) && !reachableFrom([target], calleesOf).has(source))
    .map(({ id }) => id);
}

test.each([...realisticDesigns, ...generated])("$id opens with legible names and no backward calls", ({ open }) => {
  const design = withoutPositions(open());
  expect(findIllegibleNames(design)).toEqual([]);
  expect(findBackwardCalls(design)).toEqual([]);
});

test.each([
  { width: 1400, height: 360 },
  { width: 480, height: 1000 },
])("keeps names legible in $width × $height px", (target) => {
  for (const { open } of generatedDesigns(3, 22))
    expect(findIllegibleNames(withLayout(open(), { target }), target)).toEqual([]);
});

test.each(generated)("$id has legible names if it's typed line by line", ({ text }) => {
  let design = emptyDesign();
  for (const line of text.trim().split("\n")) design = applyTextSyntax(line, { design }).design;
  expect(findIllegibleNames(design)).toEqual([]);
});

describe("the format doesn't change the layout", () => {
  function openBoxes(fileName: string, text: string): Readonly<Record<string, Box>> {
    const opened = openFile(fileName, new TextEncoder().encode(text), kindDirectory);
    if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
    return Object.fromEntries(sceneOf(opened.value, isContainer).nodeBoxes);
  }

  const sample = `users -> lb -> api -> redis, postgres, kafka
    kafka -> worker -> postgres, s3
    lb -> search -> elasticsearch
    worker -> elasticsearch`;

  test.each([{ id: "a small sketch", text: sample }, ...generated])("of $id", ({ text }) => {
    const design = sketchFrom(text);
    const nodes = [...design.nodes.values()].reverse();
    const declare = (parent?: string): readonly string[] =>
      nodes
        .filter((node) => node.parent === parent)
        .flatMap(({ id, name, kind }) =>
          isContainer(kind) ? [`subgraph ${id}["${name}"]`, ...declare(id), "end"] : [`${id}["${name}"]`],
        );
    const arrows = [...design.edges.values()].map(({ source, target }) => `${source} --> ${target}`);
    const expected = openBoxes("a.line.txt", text);
    expect(openBoxes("a.mmd", ["graph LR", ...declare(), ...arrows].join("\n"))).toEqual(expected);
    expect(openBoxes("a.plimsoll.json", printDesignFile(withoutPositions(design)))).toEqual(expected);
  });
});

test("tightens the gaps only if space is short, and aligns later additions with them", () => {
  const columnsOf = ({ nodes }: Design) => [...nodes.values()].map(({ position }) => position?.x);
  const design = sketchFrom("users -> api -> db\nusers -> cdn");
  expect(columnsOf(withLayout(design))).toEqual([0, 294, 588, 294]);
  const tight = withLayout(design, { target: { width: 360, height: 120 } });
  expect(columnsOf(applyTextSyntax("cdn -> s3", { design: tight }).design)).toEqual([0, 254, 508, 254, 508]);
});
