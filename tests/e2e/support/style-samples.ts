import { readFileSync } from "node:fs";
import { styleField, styleKeysOf } from "#src/core/design/style/item-style.ts";
import { shapes, sides, styleValues } from "#src/core/design/style/style.ts";

export const cellSize = { width: 270, height: 210 };
export const columnCount = 12;

const size = { width: 200, height: 120 };
const at = (x: number, y: number) => ({ position: { x, y } });
const post = { kind: "undecided", shape: "rectangle", size: { width: 40, height: 40 } } as const;

/** Each sample is a list of records. The first one is styled, and the others support it. */
const items = {
  text: [{ id: "a", type: "text", size, text: "Holds expire\nin 10 min" }],
  note: [{ id: "a", type: "note", size, text: "Holds expire" }],
  frame: [{ id: "a", type: "frame", size, text: "Checkout" }],
  stroke: [{ id: "a", type: "freehand", penWidth: 4, points: [0, 0, 60, 100, 120, 20, 200, 120] }],
  arrow: [{ id: "a", type: "arrow", dash: "solid", text: "Retry", ends: [at(0, 0).position, at(200, 120).position] }],
  component: [{ id: "a", kind: "cache", name: "Seat lock" }],
  shape: [{ id: "a", kind: "undecided", shape: "ellipse", size, name: "Paid" }],
  container: [{ id: "a", kind: "network", size, name: "Subnet" }],
  connection: [
    { id: "a", source: "b", target: "c", name: "Buy" },
    { id: "b", ...post, ...at(10, 10) },
    { id: "c", ...post, ...at(170, 110) },
  ],
} as const;

export interface Sample {
  /** Samples of one family differ in one property. */
  readonly family: string;
  readonly value: string;
  readonly records: readonly object[];
}

function vary(item: keyof typeof items, field: string, values: readonly unknown[], fixed: object = {}): Sample[] {
  const [first, ...others] = items[item];
  return values.map((value) => ({
    family: `${item} ${field}`,
    value: JSON.stringify(value),
    records: [{ ...first, ...fixed, [field]: value }, ...others],
  }));
}

const markdown = ["**Bold** and *italic*", "Call `GET /seats`", "- One\n- Two", "1. One\n2. Two", "# Title"];
const calls = ["synchronous", "asynchronous", "replication"].map((mode) => ({
  family: "call mode",
  value: mode,
  records: [
    { id: "a", source: "b", target: "c", sourceSide: "right", targetSide: "right", settings: { mode } },
    { id: "b", kind: "relational-database", name: "Orders", ...at(-10, -10) },
    { id: "c", kind: "relational-database", name: "Archive", ...at(-10, 90) },
  ],
}));

/** The style table supplies the first samples, so a new property or value is covered at once. */
export const samples: readonly Sample[] = [
  ...Object.entries(items).flatMap(([item, [record]]) =>
    styleKeysOf(record, (kind) => kind === "network").flatMap((key) =>
      vary(item as keyof typeof items, styleField(record, key), styleValues[key]),
    ),
  ),
  ...vary("shape", "shape", shapes),
  ...vary("text", "text", [...markdown, "| Seat | Row |\n|-|-|\n| 12 | F |"], { textSize: "medium" }),
  ...vary("text", "shows", ["entity"], { of: "ticket" }),
  ...vary("text", "shows", ["endpoints"]),
  ...vary("text", "shows", ["steps"], { of: "buy" }),
  ...vary("text", "type", ["image"], { image: "img1" }),
  ...vary("component", "size", [size, { width: 130, height: 170 }], { description: "Auth\nRate limits" }),
  ...vary("container", "settings", [{ purpose: "group" }], { kind: "boundary", highlight: "teal" }),
  ...vary("container", "collapsed", [true], { highlight: "orange" }),
  ...vary("connection", "sourceSide", sides),
  ...vary("connection", "labelAt", [0.25, 0.75], { line: "straight" }),
  ...vary("arrow", "bend", [-30, 30], { line: "curved" }),
  ...calls,
  {
    family: "step",
    value: "1",
    records: [
      { id: "a", source: "b", target: "c", name: "Buy" },
      { id: "b", kind: "client", name: "Fans", ...at(0, -24) },
      { id: "c", kind: "service", name: "Booking", ...at(0, 104) },
    ],
  },
];

export const cellOrigin = (index: number) => ({
  x: (index % columnCount) * cellSize.width,
  y: Math.floor(index / columnCount) * cellSize.height,
});

/** Returns a design file with each sample in its own cell. */
export function sampleSheet(): string {
  const records = samples.flatMap((sample, index) =>
    sample.records.map((record: { id?: string; position?: { x: number; y: number } }) => {
      const id = `${record.id}${index}`;
      if ("source" in record) return { ...record, id, source: `b${index}`, target: `c${index}` };
      const [cell, { x, y } = { x: 0, y: 0 }] = [cellOrigin(index), record.position];
      return { ...record, id, ...at(cell.x + 28 + x, cell.y + 28 + y) };
    }),
  );
  const stored = readFileSync(new URL("../../stored-designs/v1-with-picture.plimsoll.json", import.meta.url), "utf8");
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Styles",
    journeys: [{ id: "buy", name: "Purchase", source: `b${samples.length - 1}`, numbered: true }],
    nodes: records.filter((record) => "kind" in record),
    edges: records.filter((record) => "source" in record),
    annotations: records.filter((record) => "type" in record),
    entities: [{ id: "ticket", name: "Ticket", key: "id", fields: ["eventId: uuid"] }],
    endpoints: [{ id: "book", method: "POST", path: "/bookings" }],
    images: JSON.parse(stored).images,
  });
}
