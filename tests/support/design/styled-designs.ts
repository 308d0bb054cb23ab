import * as fc from "fast-check";
import { kindDirectory } from "#library/catalog.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { type StyledItem, styleField, styleKeysOf } from "#src/core/design/style/item-style.ts";
import { sides, styleValues } from "#src/core/design/style/style.ts";
import { indexById } from "#src/core/util/collections.ts";

const lineFields = {
  sourceSide: fc.constantFrom(...sides),
  targetSide: fc.constantFrom(...sides),
  labelAt: fc.nat(100).map((percent) => percent / 100),
  bend: fc.integer({ min: -80, max: 80 }),
};

/** The descriptions have words that would change a guess if they were in a name. */
const cardFields = {
  size: fc.record(
    { width: fc.integer({ min: 120, max: 240 }), height: fc.integer({ min: 76, max: 120 }) },
    { noNullPrototype: true },
  ),
  description: fc.constantFrom("Redis cache x8", "Async\n\nread replica [EU]", "<b>1k/s</b>"),
};

function styledItems<Item extends StyledItem>(item: Item): fc.Arbitrary<Item> {
  const keys = styleKeysOf(item, kindDirectory.isContainer);
  const fields: Record<string, fc.Arbitrary<unknown>> = {
    ...Object.fromEntries(keys.map((key) => [styleField(item, key), fc.constantFrom(...styleValues[key])])),
    ...(keys.includes("line") && lineFields),
    ...("kind" in item && !kindDirectory.isContainer(item.kind) && cardFields),
  };
  return fc.record(fields, { requiredKeys: [] }).map((style) => ({ ...item, ...style }));
}

/** Generates copies of a design in which every item has random styles, and every card a random size and description. */
export function styledDesigns(design: Design): fc.Arbitrary<Design> {
  const styled = <Item extends StyledItem>(table: Table<Item>) =>
    fc.tuple(...[...table.values()].map(styledItems)).map(indexById);
  const tables = { nodes: styled(design.nodes), edges: styled(design.edges), annotations: styled(design.annotations) };
  return fc.record(tables).map((changed) => ({ ...design, ...changed }));
}

const at = (x: number, y: number) => ({ position: { x, y } });
const box = (x: number, y: number, width: number, height: number) => ({ ...at(x, y), size: { width, height } });

/** Returns a diagram with shapes, formatted text, tables, numbered steps, free arrows, and a frame. */
export function whiteboardDesign(): Design {
  const file = {
    format: "plimsoll",
    version: 1,
    name: "Ticketing",
    journeys: [{ id: "buy", name: "Purchase", source: "fans", ratePerSecond: 900, numbered: true }],
    nodes: [
      { id: "fans", kind: "client", name: "Fans", ...at(0, 300) },
      { id: "vpc", kind: "network", name: "VPC", highlight: "green", ...box(340, 120, 720, 400) },
      {
        id: "booking",
        kind: "service",
        name: "Booking",
        description: "Holds seats\nTakes payments",
        parent: "vpc",
        ...box(40, 108, 150, 220),
      },
      { id: "orders", kind: "relational-database", name: "Orders", highlight: "blue", parent: "vpc", ...at(480, 70) },
      { id: "mail", kind: "queue", name: "Mail", parent: "vpc", ...at(480, 280) },
      {
        id: "check",
        kind: "undecided",
        shape: "diamond",
        name: "Cache",
        highlight: "yellow",
        ...box(375, 600, 160, 100),
      },
      { id: "done", kind: "undecided", shape: "ellipse", dash: "dashed", ...box(620, 620, 60, 60) },
    ],
    edges: [
      { id: "order", source: "fans", target: "booking", name: "Buy", heads: "both", weight: "thick", labelAt: 0.3 },
      { id: "save", source: "booking", target: "orders", dash: "dashed", color: "red", line: "curved" },
      { id: "send", source: "booking", target: "mail", settings: { mode: "asynchronous" } },
      { id: "ask", source: "booking", target: "check", drawnOnly: true, sourceSide: "bottom" },
      { id: "yes", source: "check", target: "done", drawnOnly: true, name: "Yes", line: "straight" },
    ],
    annotations: [
      { id: "title", type: "text", text: "Buying a ticket", textSize: "large", ...at(0, 0) },
      {
        id: "goals",
        type: "text",
        text: "**Requirements**\n- No seat is sold twice\n- `POST /bookings` <i>under</i> **2 s**",
        textSize: "medium",
        ...at(0, 50),
      },
      {
        id: "hint",
        type: "note",
        text: "Expires after 10 min",
        colour: "orange",
        align: "center",
        ...box(900, 0, 180, 50),
      },
      {
        id: "pointer",
        type: "arrow",
        ends: [{ at: "hint" }, { at: "orders" }],
        line: "curved",
        dash: "solid",
        colour: "orange",
      },
      {
        id: "loose",
        type: "arrow",
        text: "Later",
        ends: [
          { x: 0, y: 0 },
          { x: 180, y: 0 },
        ],
        ...at(0, 220),
      },
      { id: "frame", type: "frame", text: "Decision", colour: "violet", ...box(340, 560, 380, 170) },
      {
        id: "prices",
        type: "text",
        text: "| Seat | Price |\n|-|-|\n| Floor | $90 |\n| Balcony | $40 |",
        ...at(820, 580),
      },
      { id: "legend", type: "text", shows: "steps", of: "buy", ...at(0, 560) },
    ],
  };
  const read = readDesignValue(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}
