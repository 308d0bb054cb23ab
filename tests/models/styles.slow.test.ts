import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { compareDesigns } from "#src/analysis/comparison/compare-designs.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { editDesign } from "#src/api/edit-design.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { copyFragment, printFragment, readFragment } from "#src/core/design/fragment.ts";
import type { Result } from "#src/core/util/result.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { packDesignFile, unpackDesign } from "#src/io/share-link/link.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { styledDesigns, whiteboardDesign } from "#tests/support/design/styled-designs.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import { modelOf, styleFields } from "#tests/support/io/text-syntax.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const whiteboard = whiteboardDesign();

async function forAnyStyles(design: Design, check: (styled: Design) => void, numRuns = 10): Promise<void> {
  await fc.assert(fc.property(styledDesigns(design), check), { seed: 1, numRuns, endOnFailure: true });
}

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** Omits the sizes of containers, which grow with their contents. */
const stylesOf = ({ nodes, edges, annotations }: Design) =>
  Object.fromEntries(
    [...nodes, ...edges, ...annotations].map(([id, item]) => [
      id,
      [...styleFields, "colour", "shape", id === "vpc" ? "" : "size"].map((key) => Reflect.get(item, key)),
    ]),
  );

test.each(realisticDesigns.filter((_, index) => index % 4 === 0))(
  "styles change no guess or metric of $id",
  async ({ open }) => {
    const plain = inferTraffic(open());
    const report = reportOf(plain);
    await forAnyStyles(
      open(),
      (styled) => {
        const inferred = inferTraffic(styled);
        expect(modelOf(inferred)).toEqual(modelOf(plain));
        expect(stylesOf(inferred)).toEqual(stylesOf(styled));
        expect(reportOf(inferred)).toEqual(report);
      },
      2,
    );
  },
);

test("a style is a drawing change that undo reverts and a comparison doesn't mark", async () => {
  await forAnyStyles(whiteboard, (styled) => {
    const change = diffDesigns(whiteboard, styled);
    expect(changeScopeOf(change)).toBe("drawing");
    expect(applyChange(styled, invertChange(change))).toEqual(whiteboard);
    const { changes } = compareDesigns({
      before: { design: whiteboard, report: null },
      after: { design: styled, report: null },
      catalog,
    });
    expect(changes.filter((line) => !/components? moved|"moved"/.test(JSON.stringify(line)))).toEqual([]);
  });
});

test("styles survive a share link and the clipboard", async () => {
  await forAnyStyles(whiteboard, (styled) => {
    expect(unwrap(unpackDesign(packDesignFile(styled), kinds))).toEqual(styled);
    const copied = printFragment(copyFragment(styled, [...styled.nodes.keys(), ...styled.annotations.keys()]));
    const fragment = unwrap(readFragment(copied, kinds));
    const pasted = pasteFragment(emptyDesign(), { fragment, newId: (id) => id, offset: { x: 0, y: 0 }, kinds });
    expect(stylesOf(unwrap(pasted))).toEqual(stylesOf(styled));
  });
});

test("two users' edits of different properties merge", () => {
  const restyle = (style: object): Design => ({
    ...whiteboard,
    edges: mapRecords(whiteboard.edges, (edge) => ({ ...edge, ...style })),
  });
  const merged = mergeChange(
    restyle({ color: "teal" }),
    diffDesigns(whiteboard, restyle({ dash: "dotted" })),
    false,
    kinds,
  );
  expect(merged).toEqual({ design: restyle({ color: "teal", dash: "dotted" }), says: null });
});

test.each(["Booking x8 -> Orders: timeout 2s", "Booking ~> Orders", "Fans -> Cache", writeTextSyntax(whiteboard)])(
  "styles and shapes survive text edit %#",
  async (text) => {
    await forAnyStyles(
      whiteboard,
      (styled) => {
        expect(stylesOf(editDesign(styled, { text }).design)).toMatchObject(stylesOf(styled));
      },
      3,
    );
  },
);

test.each([false, true])("a text export keeps a shape a shape (brief: %s)", (isBrief) => {
  const { nodes, edges } = sketchFrom(writeTextSyntax(whiteboard, { isBrief }));
  const shapes = [...nodes.values()].filter(({ kind }) => kind === "undecided");
  expect(shapes.map(({ shape }) => shape)).toEqual(["diamond", "ellipse"]);
  expect([...edges.values()].filter(({ drawnOnly }) => drawnOnly)).toHaveLength(2);
});

test("styles survive an import of a changed source", async () => {
  const graph = graphOf({ api: {}, postgres: {} }, "api > postgres");
  const components = graph.components.map((each) => ({
    ...each,
    sizes: { instances: 3 },
    style: { color: "red" as const },
  }));
  await forAnyStyles(importGraph(graph).design, (styled) => {
    const { design } = importGraph({ ...graph, components }, {}, styled);
    expect(design.nodes.get("api")?.settings).toMatchObject({ instances: 3 });
    expect(design.edges.size).toBe(1);
    expect(stylesOf(design)).toEqual(stylesOf(styled));
  });
});
