import { catalog, kindDirectory } from "#library/catalog.ts";
import { liveText, type TableSource, withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import type { Annotation, Command } from "#src/core/design/document.ts";
import { annotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { bottomOf, boxAround, centerOf, roundPoint } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nextId } from "#src/core/design/ids.ts";
import { placeNotes } from "#src/core/design/layout/place-notes.ts";
import { rowGap } from "#src/core/design/node-sizes.ts";
import { placementBetween } from "#src/core/design/placements.ts";
import type { Session } from "#src/editor/session/session.ts";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { startNumbering } from "../journeys/numbering-state.ts";
import { showDesignSettings } from "../show-settings.ts";

/** Reveals the table of an entity, the endpoints, or the steps. Adds it if the canvas doesn't have it. */
export function showTable(session: Session, source: TableSource): void {
  const design = session.getDiagram();
  const existing = [...design.annotations.values()].find(
    ({ shows, of }) => shows === source.shows && (shows !== "entity" || of === source.of),
  );
  const id = existing?.id ?? nextId(design, "table");
  if (existing === undefined) {
    // The stored text gives the table a size in commands, which have no catalog.
    const text = liveText(design, catalog, source) ?? "";
    const color = source.shows === "entity" && ({ colour: "green" } as const);
    const table: Annotation = { id, type: "text", textSize: "medium", text, ...source, ...color };
    session.runOrNotify("Show on canvas", addTable, table);
  }
  uiStore(session).set(revealedSlice, [id]);
}

/** Adds a table near its entity's store, with an arrow from the store, or else below the diagram. */
const addTable: Command<Annotation> = (design, table) => {
  const { isContainer } = kindDirectory;
  const { nodeBoxes, bounds } = sceneOf(withLiveTables(design, catalog), isContainer);
  const store = design.entities.get(table.of ?? "")?.store ?? "";
  const card = nodeBoxes.get(store);
  const size = annotationSize(table);
  const below = { x: bounds.x, y: bottomOf(bounds) + rowGap };
  const position = roundPoint(card ? boxAround(centerOf(card), size) : below);
  const ends = [{ at: store }, { at: table.id }] as const;
  const arrow: Annotation = { id: nextId(design, "arrow"), type: "arrow", dash: "dotted", ends };
  const added = applyEach(design, card ? [table, arrow] : [table], (current, item) =>
    addAnnotation(current, { annotation: { ...item, position }, kinds: kindDirectory }),
  );
  if (!added.ok) return added;
  const wanted = new Map([[table.id, { ...position, ...size }]]);
  const placed = placeNotes(withLiveTables(added.value, catalog), wanted, isContainer);
  return moveNodes(added.value, placementBetween(added.value, placed));
};

/** The ID of the entity that its list should open. */
export const requestedRecordSlice = defineSlice<string | undefined>(() => undefined);

/** Opens the editor of the data that a table shows. */
export function openTableSource(session: Session, { shows, of = "" }: TableSource): void {
  if (shows === "steps") startNumbering(session);
  else showDesignSettings(session, shows === "entity" ? "entities" : "endpoints");
  if (shows === "entity") uiStore(session).set(requestedRecordSlice, of);
}
