import type { Position } from "../document.ts";
import type { Shape } from "../style/style.ts";
import type { Box } from "./box.ts";

/** The x and y of a corner, or of a cubic Bézier curve's two control points and its end, as fractions of the box. */
type Step = readonly number[];

/** A closed contour. The first step is its start. */
type Contour = readonly Step[];

function parseContour(steps: string): Contour {
  return steps.split(",").map((step) => step.trim().split(" ").map(Number));
}

/** Two curves approximate an ellipse closely enough for a cap or a head. */
function oval(left: number, right: number, bottom: number): Contour {
  const middle = bottom / 2;
  const above = middle - (2 * bottom) / 3;
  const below = middle + (2 * bottom) / 3;
  return [
    [left, middle],
    [left, above, right, above, right, middle],
    [right, below, left, below, left, middle],
  ];
}

function cylinder({ width, height }: Box, capRadius: number): readonly Contour[] {
  const cap = capRadius > 0 ? Math.min(1 / 2, capRadius / height) : Math.min(1 / 6, width / height / 7);
  const body = [
    [0, cap],
    [1, cap],
    [1, 1 - cap],
    [1, 1 + cap / 3, 0, 1 + cap / 3, 0, 1 - cap],
  ];
  return [body, oval(0, 1, 2 * cap)];
}

function person({ width, height }: Box): readonly Contour[] {
  const radius = Math.min(width, height) / 6;
  const x = radius / width;
  const y = radius / height;
  const top = 1.6 * y;
  const body = [
    [0, top + y],
    [0, top + y / 2, x / 2, top, x, top],
    [1 - x, top],
    [1 - x / 2, top, 1, top + y / 2, 1, top + y],
    [1, 1 - y],
    [1, 1 - y / 2, 1 - x / 2, 1, 1 - x, 1],
    [x, 1],
    [x / 2, 1, 0, 1 - y / 2, 0, 1 - y],
  ];
  return [body, oval(0.5 - x, 0.5 + x, 2 * y)];
}

const fixedContours = {
  diamond: "0.5 0, 1 0.5, 0.5 1, 0 0.5",
  hexagon: "0.2 0, 0.8 0, 1 0.5, 0.8 1, 0.2 1, 0 0.5",
  parallelogram: "0.17 0, 1 0, 0.83 1, 0 1",
  triangle: "0.5 0, 1 1, 0 1",
  document: "0 0, 1 0, 1 0.86, 0.6 0.5 0.4 1.25 0 0.86",
  cloud:
    "0.22 0.3, 0.25 0.02 0.55 0 0.64 0.2, 0.8 0.08 0.95 0.25 0.88 0.45, 1.04 0.55 1 0.85 0.8 0.8," +
    "0.72 1 0.42 1 0.32 0.82, 0 0.95 -0.08 0.35 0.22 0.3",
} as const;

/** The shapes that SVG has no element for. */
type PathShape = Exclude<Shape, "rectangle" | "ellipse">;

function contoursOf(shape: PathShape, box: Box, capRadius: number): readonly Contour[] {
  if (shape === "cylinder") return cylinder(box, capRadius);
  return shape === "person" ? person(box) : [parseContour(fixedContours[shape])];
}

function pointsOf(step: Step, { x, y, width, height }: Box): readonly Position[] {
  return Array.from({ length: step.length / 2 }, (_, index) => ({
    x: x + width * (step[2 * index] ?? 0),
    y: y + height * (step[2 * index + 1] ?? 0),
  }));
}

/** Returns the SVG path data of each of a shape's contours, from back to front. */
export function outlinePaths(shape: PathShape, box: Box, capRadius = 0): readonly string[] {
  const formatStep = (step: Step, index: number): string => {
    const command = step.length > 2 ? "C" : "L";
    const points = pointsOf(step, box).map(({ x, y }) => `${Number(x.toFixed(2))} ${Number(y.toFixed(2))}`);
    return (index === 0 ? "M" : command) + points.join(" ");
  };
  return contoursOf(shape, box, capRadius).map((contour) => `${contour.map(formatStep).join("")}Z`);
}

const curveSamples = 16;

function toPolygon(contour: Contour, box: Box): readonly Position[] {
  const polygon: Position[] = [];
  for (const step of contour) {
    const points = pointsOf(step, box);
    const controls = [...polygon.slice(-1), ...points];
    if (points.length === 1) polygon.push(...points);
    else
      for (let index = 1; index <= curveSamples; index++) polygon.push(...curvePoint(controls, index / curveSamples));
  }
  return polygon;
}

/** De Casteljau's algorithm. The result has one point. */
export function curvePoint(controls: readonly Position[], t: number): readonly Position[] {
  if (controls.length < 2) return controls;
  const blended = controls.slice(1).map((to, index) => {
    const from = controls[index] ?? to;
    return { x: from.x + t * (to.x - from.x), y: from.y + t * (to.y - from.y) };
  });
  return curvePoint(blended, t);
}

function isInPolygon(polygon: readonly Position[], { x, y }: Position): boolean {
  const crossed = polygon.filter((to, index) => {
    const from = polygon.at(index - 1) ?? to;
    return from.y > y !== to.y > y && x < from.x + ((y - from.y) / (to.y - from.y)) * (to.x - from.x);
  });
  return crossed.length % 2 === 1;
}

/** Approximates a shape's paths with straight sides, from back to front. */
export function outlinePolygons(shape: PathShape, box: Box, capRadius = 0): readonly (readonly Position[])[] {
  return contoursOf(shape, box, capRadius).map((contour) => toPolygon(contour, box));
}

/** Returns a test for whether a point is inside a shape. */
export function insideTestOf(shape: Shape, box: Box): (point: Position) => boolean {
  if (shape === "rectangle" || shape === "ellipse" || shape === "diamond") {
    const norm = norms[shape];
    return ({ x, y }) => norm(Math.abs((x - box.x) / box.width - 0.5), Math.abs((y - box.y) / box.height - 0.5)) <= 0.5;
  }
  const polygons = outlinePolygons(shape, box);
  return (point) => polygons.some((polygon) => isInPolygon(polygon, point));
}

/** Each is 0.5 on the outline, given the distances from the center as fractions of the width and height. */
const norms = { rectangle: Math.max, ellipse: Math.hypot, diamond: (x: number, y: number) => x + y } as const;
