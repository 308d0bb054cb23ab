import type { Size } from "#src/core/design/geometry/box.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import { glyphs } from "./glyphs.ts";
import type { CellStyle } from "./style-table.ts";
import { closed, fitPictogram, open, oval, type Pictogram, radial, rect, solid } from "./trace-pictogram.ts";

/** The keys and defaults of the styles are draw.io's. */
interface Measures {
  readonly w: number;
  readonly h: number;
  readonly style: CellStyle;
  /** Reads a style that's a length in pixels, up to `max`. */
  readonly length: (key: string, fallback: number, max?: number) => number;
  /** Reads the style "size", which is a fraction of the width unless it's fixed. Returns pixels. */
  readonly inset: (fraction: number) => number;
}

/** A pictogram that doesn't depend on the size is 100 by 100 units. */
type Template = Pictogram | ((measures: Measures) => Pictogram);

const disk = oval(0, 0, 100, 100);
const diamond = closed([50, 0], [100, 50], [50, 100], [0, 50]);
const unitBox = { x: 0, y: 0, width: 100, height: 100 };

/** Returns the vertical radius of a cylinder's cap, in pixels. */
export function capRadiusOf(style: CellStyle, height: number): number {
  const shape = style.get("shape") ?? style.get("") ?? "";
  if (shape === "datastore") return height / 8;
  if (shape === "cylinder") return Math.min(35, height / 5.5);
  if (shape.endsWith(".database")) return height / 6;
  return clamp(toCoordinate(style.get("size") ?? 15), 1, height / 2);
}

function cylinder({ w, h, style }: Measures): Pictogram {
  const lid = capRadiusOf(style, h);
  const bottom = h - lid;
  return [closed([0, lid], [w, lid], [w, bottom], [w, h + lid / 3, 0, h + lid / 3, 0, bottom]), oval(0, 0, w, 2 * lid)];
}

function cube({ w, h, length }: Measures): Pictogram {
  const depth = length("size", 20);
  return [
    closed([0, 0], [w - depth, 0], [w, depth], [w, h], [depth, h], [0, h - depth]),
    open([depth, h], [depth, depth], [0, 0], [depth, depth], [w, depth]),
  ];
}

function callout({ w, h, length }: Measures): Pictogram {
  const bottom = h - length("size", 30, h);
  const left = w * length("position", 0.5, 1);
  const right = Math.min(w, left + length("base", 20, w));
  const tip = w * length("position2", 0.5, 1);
  return [closed([0, 0], [w, 0], [w, bottom], [right, bottom], [tip, h], [left, bottom], [0, bottom])];
}

function folder({ w, h, length, style }: Measures): Pictogram {
  const width = length("tabWidth", 60, w);
  const height = length("tabHeight", 20, h);
  return [rect(style.get("tabPosition") === "left" ? 0 : w - width, 0, width, height), rect(0, height, w, h - height)];
}

function umlComponent({ w, h, length, style }: Measures): Pictogram {
  const isModule = style.get("shape") === "module";
  const width = length("jettyWidth", isModule ? 20 : 32, w);
  const height = length("jettyHeight", isModule ? 10 : 12, h / 4);
  const tops = isModule ? [height, 3 * height] : [0.3 * h - height / 2, 0.7 * h - height / 2];
  return [rect(width / 2, 0, w - width / 2, h), ...tops.map((top) => rect(0, top, width, height))];
}

function umlFrame({ w, h, length }: Measures): Pictogram {
  const right = length("width", 60, w);
  const bottom = length("height", 30, h);
  const tab = closed([0, 0], [right, 0], [right, Math.max(0, bottom - 15)], [right - 10, bottom], [0, bottom]);
  return [tab, open([0, 0], [w, 0], [w, h], [0, h], [0, 0])];
}

function cross({ w, h, length }: Measures): Pictogram {
  const arm = Math.min(w, h) * length("size", 0.2, 1);
  const left = (w - arm) / 2;
  const top = (h - arm) / 2;
  const upper = [0, top, left, top, left, 0, left + arm, 0, left + arm, top, w, top];
  const corners = upper.flatMap((x, index) => (index % 2 === 0 ? [[x, upper[index + 1] ?? 0]] : []));
  return [closed(...corners, ...corners.map(([x = 0, y = 0]) => [w - x, h - y]))];
}

function browser({ w, h }: Measures): Pictogram {
  const buttons = [23, 43, 63].map((offset) => rect(w - offset, 5, 16, 13, 3));
  return [solid(rect(0, 0, w, h, 8)), rect(5, 5, w - 73, 13, 3), ...buttons, rect(5, 23, w - 10, h - 28, 5)];
}

/** Shapes that a design has no outline for, or none at their angle, by the last segment of their names. */
const bodies: Readonly<Record<string, Template>> = {
  "rectangle rect": ({ w, h }) => [rect(0, 0, w, h)],
  ellipse: [disk],
  rhombus: [diamond],
  umlActor: [
    oval(25, 0, 50, 25),
    open([50, 25], [50, 33], [0, 33], [100, 33], [50, 33], [50, 67], [0, 100], [50, 67], [100, 100]),
  ],
  actor: [
    closed(
      [0, 100],
      [0, 60, 0, 40, 50, 40],
      [17, 40, 17, 0, 50, 0],
      [83, 0, 83, 40, 50, 40],
      [100, 40, 100, 60, 100, 100],
    ),
  ],
  "cylinder cylinder2 cylinder3 datastore database": cylinder,
  direct_data: [closed([10, 0], [90, 0], [90, 100], [10, 100], [-3, 100, -3, 0, 10, 0]), oval(80, 0, 20, 100)],
  cube,
  "isoCube isoCube2": glyphs.cube,
  "callout rectCallout roundRectCallout": callout,
  folder,
  "component module": umlComponent,
  umlFrame,
  cross,
  "webBrowserContainer webBrowserContainer2": browser,
  message: glyphs.envelope,
  triangle: [closed([0, 0], [100, 50], [0, 100])],
  "extract_or_measurement acute_triangle": [closed([50, 0], [100, 100], [0, 100])],
  merge_or_storage: [closed([0, 0], [100, 0], [50, 100])],
  orthogonal_triangle: [closed([0, 0], [100, 100], [0, 100])],
  step: ({ w, h, inset }) => [
    closed([0, 0], [w - inset(0.2), 0], [w, h / 2], [w - inset(0.2), h], [0, h], [inset(0.2), h / 2]),
  ],
  trapezoid: ({ w, h, inset }) => [closed([0, h], [inset(0.2), 0], [w - inset(0.2), 0], [w, h])],
  manual_operation: [closed([0, 0], [100, 0], [80, 100], [20, 100])],
  card: ({ w, h, length }) => [closed([length("size", 30), 0], [w, 0], [w, h], [0, h], [0, length("size", 30)])],
  "manualInput manual_input": ({ w, h, length }) => [closed([0, length("size", h / 2, h)], [w, 0], [w, h], [0, h])],
  "loopLimit loop_limit": [closed([20, 0], [80, 0], [100, 25], [100, 100], [0, 100], [0, 25])],
  "offPageConnector off-page_reference": [closed([0, 0], [100, 0], [100, 62], [50, 100], [0, 62])],
  "tape paper_tape": [
    closed([0, 20], [25, 56, 50, 20], [75, -16, 100, 20], [100, 80], [75, 44, 50, 80], [25, 116, 0, 80]),
  ],
  "dataStorage stored_data": [closed([10, 0], [100, 0], [80, 50, 100, 100], [10, 100], [-10, 50, 10, 0])],
  delay: [closed([0, 0], [65, 0], [112, 0, 112, 100, 65, 100], [0, 100])],
  display: [closed([0, 50], [25, 0], [75, 0], [108, 0, 108, 100, 75, 100], [25, 100])],
  or: [closed([0, 0], [100, 0, 100, 50], [100, 100, 0, 100])],
  xor: [closed([0, 0], [100, 0, 100, 50], [100, 100, 0, 100], [50, 50, 0, 0])],
  collate: [closed([0, 0], [100, 0], [0, 100], [100, 100])],
  "sort sortShape": [diamond, open([0, 50], [100, 50])],
  "multi-document": [10, 5, 0].map((x) =>
    closed(
      [x, 16 - 1.6 * x],
      [x + 90, 16 - 1.6 * x],
      [x + 90, 90 - 1.6 * x],
      [x + 50, 65 - 1.6 * x, x + 40, 118 - 1.6 * x, x, 90 - 1.6 * x],
    ),
  ),
  "orEllipse summing_function": [disk, open([0, 50], [100, 50], [50, 50], [50, 0], [50, 100])],
  "sumEllipse flowchart.or": [disk, open([15, 15], [85, 85], [50, 50], [85, 15], [15, 85])],
  lineEllipse: [disk, open([0, 50], [100, 50])],
  "tapeData sequential_data": [disk, open([50, 100], [100, 100])],
  doubleEllipse: ({ w, h }) => [oval(0, 0, w, h), oval(4, 4, w - 8, h - 8)],
  startState: [oval(13, 13, 74, 74)],
  endState: [{ ...disk, paint: "none" }, oval(13, 13, 74, 74)],
  umlBoundary: [open([0, 25], [0, 75], [0, 50], [17, 50]), oval(17, 0, 83, 100)],
  umlEntity: [disk, open([12, 100], [88, 100])],
  umlControl: [oval(0, 12, 100, 88), open([62, 0], [38, 14], [62, 25])],
  umlDestroy: [open([0, 0], [100, 100], [50, 50], [100, 0], [0, 100])],
  umlLifeline: ({ w, h, length }) => [
    rect(0, 0, w, length("size", 40, h)),
    open([w / 2, length("size", 40, h)], [w / 2, h]),
  ],
  singleArrow: [closed([0, 35], [80, 35], [80, 0], [100, 50], [80, 100], [80, 65], [0, 65])],
  curlyBracket: [
    open([100, 0], [50, 0, 50, 10], [50, 42], [50, 50, 0, 50], [50, 50, 50, 58], [50, 90], [50, 100, 100, 100]),
  ],
  "annotation_1 annotation_2": [open([100, 0], [0, 0], [0, 100], [100, 100])],
  star: [radial(unitBox, 10, (corner) => (corner % 2 === 0 ? 1 : 0.4))],
  flash: [closed([60, 0], [10, 56], [44, 56], [24, 100], [90, 38], [54, 38])],
  pentagon: [radial(unitBox, 5)],
  "octagon octagon2": [closed([29, 0], [71, 0], [100, 29], [100, 71], [71, 100], [29, 100], [0, 71], [0, 29])],
};

/** Shapes that are an outline with these lines on it. */
const details: Readonly<Record<string, Template>> = {
  datastore: [19, 25].map((y) => open([0, y], [0, y + 16.5, 100, y + 16.5, 100, y])),
  "process process2 predefined_process": ({ w, h, inset }) =>
    [inset(0.1), w - inset(0.1)].map((x) => open([x, 0], [x, h])),
  "internalStorage internal_storage": ({ w, h, length }) => [
    open([length("dx", 20), 0], [length("dx", 20), h]),
    open([0, length("dy", 20)], [w, length("dy", 20)]),
  ],
  "note note2": ({ w, length }) => {
    const fold = length("size", 30);
    return [open([w - fold, 0], [w - fold, fold], [w, fold], [w - fold, 0])];
  },
  browserWindow: ({ w, h }) => [
    open([0, Math.min(110, h / 4)], [w, Math.min(110, h / 4)]),
    ...[25, 50, 75].map((offset) => oval(w - offset, 5, 16, 16)),
  ],
};

function findTemplate(table: typeof bodies, style: CellStyle): Template | undefined {
  const shape = style.get("shape") ?? style.get("") ?? "rectangle";
  const name = shape.replace(
    /^mxgraph\.(?:basic|c4|mockup\.containers|flowchart(?!\.(?:or|process)$))\.|^mxgraph\.(?=flowchart)/,
    "",
  );
  return Object.entries(table).find(([names]) => names.split(" ").includes(name))?.[1];
}

function toDrawer(template: Template, style: CellStyle): (size: Size) => Pictogram {
  return ({ width: w, height: h }) => {
    if (typeof template !== "function") return fitPictogram(template, { x: 0, y: 0, width: w, height: h });
    const length = (key: string, fallback: number, max = Math.min(w, h)): number =>
      clamp(toCoordinate(style.get(key) ?? fallback), 0, max);
    const inset = (fraction: number): number =>
      style.get("fixedSize") === "1" ? length("size", 20, w) : w * length("size", fraction, 1);
    return template({ w, h, style, length, inset });
  };
}

/** Returns the function that draws a geometric shape's whole body, or only the details on its outline. */
export function findPictogram(style: CellStyle, layer: "body" | "details"): ((size: Size) => Pictogram) | undefined {
  if (style.has("image")) return undefined;
  const template = findTemplate(layer === "body" ? bodies : details, style);
  return template && toDrawer(template, style);
}
