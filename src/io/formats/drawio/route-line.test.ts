import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { mxEdge, mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

/** Returns the corners of a line from a 100 by 60 box at the origin to another. */
function cornersOf(style: string, target: readonly number[], waypoints: readonly (readonly number[])[]): string {
  const points = waypoints.map(([x, y]) => `<mxPoint x="${x}" y="${y}"/>`).join("");
  const edge = mxEdge("line", "a", "b", style).replace("</mxGeometry>", `<Array as="points">${points}</Array>$&`);
  const cells = [mxVertex("a", "", [0, 0, 100, 60]), mxVertex("b", "", [...target, 100, 60]), edge];
  const { lines } = readDrawing(required(parsePages(mxModel(cells))[0], "a page"));
  return lines.flatMap(({ corners }) => corners.map(({ x, y }) => `${Math.round(x)},${Math.round(y)}`)).join(" ");
}

const orthogonal = "edgeStyle=orthogonalEdgeStyle;jettySize=auto;";

test.each([
  ["", [300, 0], [], "100,30 300,30"],
  ["sourcePerimeterSpacing=5;targetPerimeterSpacing=9", [300, 0], [], "105,30 291,30"],
  [orthogonal, [300, 40], [], "100,30 200,30 200,70 300,70"],
  [orthogonal, [300, 70], [], "100,30 350,30 350,70"],
  [`${orthogonal}exitX=0.5;exitY=1`, [300, 200], [], "50,60 50,130 350,130 350,200"],
  [`${orthogonal}exitX=0.5;exitY=0;entryX=0.5;entryY=0`, [300, 0], [], "50,0 50,-20 350,-20 350,0"],
  [`${orthogonal}exitX=0;exitY=0.5;entryX=1;entryY=0.5`, [0, 200], [], "0,30 -20,30 -20,130 120,130 120,230 100,230"],
  [orthogonal, [300, 200], [[70, 240]], "70,60 70,240 300,240"],
  ["edgeStyle=segmentEdgeStyle", [300, 200], [], "100,30 350,30 350,200"],
  ["edgeStyle=elbowEdgeStyle", [300, 200], [], "100,30 200,30 200,230 300,230"],
  ["edgeStyle=elbowEdgeStyle;elbow=vertical", [300, 200], [[80, 100]], "80,60 80,100 350,100 350,200"],
  ["edgeStyle=entityRelationEdgeStyle", [300, 200], [], "100,30 130,30 270,230 300,230"],
  ["edgeStyle=entityRelationEdgeStyle", [0, 200], [], "100,30 130,30 130,230 100,230"],
  ["edgeStyle=isometricEdgeStyle", [400, 0], [], "100,1 150,-28 350,88 400,59"],
])("routes a line with the style “%s” to %j by way of %j", (style, target, waypoints, corners) => {
  expect(cornersOf(style, target, waypoints)).toBe(corners);
});
