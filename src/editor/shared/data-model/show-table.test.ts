import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { removeEntity, setEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import type { Annotation, Design, Entity } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { foodWhiteboard } from "#tests/support/realistic/food-whiteboard.ts";
import { showTable } from "./show-table.ts";

const ticket: Entity = {
  id: "ticket",
  name: "Ticket",
  key: "(event, seat)",
  fields: ["seat: int", "owner uuid", "sold at"],
};
const text = "| Ticket |  |\n| --- | --- |\n| **event** |  |\n| **seat** | int |\n| owner | uuid |\n| sold at |  |";
const tablesOf = (design: Design): readonly Annotation[] => [...withLiveTables(design, catalog).annotations.values()];

function openWithTable() {
  const { session, state } = openSession({ ...emptyDesign(), entities: indexById([ticket]) });
  showTable(session, { shows: "entity", of: "ticket" });
  return { session, state, tables: () => tablesOf(state().design) };
}

test("adds one table per entity, which follows edits", () => {
  const { session, tables } = openWithTable();
  showTable(session, { shows: "entity", of: "ticket" });
  expect(tables()).toMatchObject([{ text }]);
  session.run("Edit", setEntity, { entity: { id: "ticket", name: "Pass", key: "id" } });
  expect(tables()).toMatchObject([{ text: "| Pass |\n| --- |\n| **id** |" }]);
});

test("adds a table beside its store and outside its group, with a dotted arrow, in one undo step", () => {
  const { session, state } = openSession({ ...foodWhiteboard(), annotations: new Map() });
  showTable(session, { shows: "entity", of: "entity-order" });
  const arrow = { dash: "dotted", ends: [{ at: "orders-postgres" }, { at: "table" }] };
  expect(tablesOf(state().design)).toMatchObject([{ id: "table" }, arrow]);
  const boxes = itemBoxesOf(state().design, kindDirectory.isContainer);
  const boxOf = (id: string) => boxes.get(id) ?? expect.fail(`${id} has no box`);
  const [table, network] = [boxOf("table"), boxOf("boundary-3")];
  expect(table.x).toBe(network.x + network.width + 24);
  expect(centerOf(table).y).toBeCloseTo(centerOf(boxOf("orders-postgres")).y, -1);
  session.undo();
  expect(tablesOf(state().design)).toEqual([]);
});

test("deletes a table with its entity in one undo step, and detaches its arrows", () => {
  const { session, tables } = openWithTable();
  const annotation: Annotation = { id: "arrow", type: "arrow", ends: [{ x: 0, y: 0 }, { at: tables()[0]?.id ?? "" }] };
  session.run("Add", addAnnotation, { annotation, kinds: kindDirectory });
  session.run("Delete", removeEntity, { id: "ticket" });
  expect(tables()).toMatchObject([{ ends: [{ x: 0 }, { x: expect.any(Number) }] }]);
  session.undo();
  expect(tables()).toMatchObject([{ text }, annotation]);
});

test("pastes a live table in its own design, and a static one in another", () => {
  const { session, tables } = openWithTable();
  session.select(idsOf(tables()), []);
  const copied = session.copySelection() ?? "";
  session.paste(copied);
  expect(tables().map(({ of }) => of)).toEqual(["ticket", "ticket"]);
  const other = openSession({ ...emptyDesign(), entities: indexById([{ id: "ticket" }]) });
  other.session.paste(copied);
  expect(tablesOf(other.state().design).map((table) => [table.shows, table.text])).toEqual([[undefined, text]]);
});

test("opens a design whose table has lost its source", () => {
  const file = printDesignFile({ ...openWithTable().state().design, entities: new Map() });
  const read = readDesignFile(file, kindDirectory);
  expect(read.ok && tablesOf(read.value)).toMatchObject([{ text }]);
});
