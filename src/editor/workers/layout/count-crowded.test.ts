import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { indexById } from "#src/core/util/collections.ts";
import { countCrowded } from "./count-crowded.ts";

const { isContainer } = kindDirectory;
const rows = [0, 1, 2, 3, 4];
const card = (id: string, x: number, row: number): DesignNode => ({
  id,
  kind: "service",
  position: { x, y: 130 * row },
});

/** Five lines run down one gutter of 60 units. */
const drawn: Design = {
  ...emptyDesign(),
  nodes: indexById(rows.flatMap((row) => [card(`from${row}`, 0, row), card(`to${row}`, 254, row + 5)])),
  edges: indexById(rows.map((row) => ({ id: `edge${row}`, source: `from${row}`, target: `to${row}` }))),
};

const crowdedIn = (design: Design): number => countCrowded(design, routeScene(sceneOf(design, isContainer), catalog));

test("the grid widens a gutter for each line in it, even if space is short", () => {
  const sourceBoxes = sceneOf(drawn, isContainer).nodeBoxes;
  const target = { width: 100, height: 100 };
  const placement = gridLayout(drawn, { isContainer, target, sourceBoxes, direction: "right" });
  expect([crowdedIn(drawn), crowdedIn(withPlacements(drawn, placement))]).toEqual([5, 0]);
});
