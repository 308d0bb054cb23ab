import { catalog, kindDirectory } from "#library/catalog.ts";
import { legendJourneyOf, liveText, type TableSource, withLiveTables } from "#src/core/appearance/live-tables.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import type { Annotation, Design, Position } from "#src/core/design/document.ts";
import { annotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { overlaps, roundPoint } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { nextId } from "#src/core/design/ids.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { showDesignSettings, showSettings } from "../show-settings.ts";

const gap = 40;

/** Reveals the table of an entity, the endpoints, or a journey's steps. Adds it if the canvas doesn't have it. */
export function showTable(session: Session, source: TableSource): void {
  const { design } = session.store.getState();
  const existing = [...design.annotations.values()].find(
    ({ shows, of }) => shows === source.shows && (shows !== "entity" || of === source.of),
  );
  const id = existing?.id ?? nextId(design, "table");
  if (existing === undefined) {
    // The stored text gives the table a size in commands, which have no catalog.
    const text = liveText(design, catalog, source) ?? "";
    const color = source.shows === "entity" && ({ colour: "green" } as const);
    const table: Annotation = { id, type: "text", textSize: "medium", text, ...source, ...color };
    const annotation = { ...table, position: findPosition(design, table) };
    session.runOrNotify("Show on canvas", addAnnotation, { annotation, kinds: kindDirectory });
  }
  uiStore(session).set(revealedSlice, [id]);
}

/** Finds space in a row below the components, starting at an entity's store. A table can grow downward there. */
function findPosition(design: Design, table: Annotation): Position {
  const { nodeBoxes, containers, annotations, bounds } = sceneOf(
    withLiveTables(design, catalog),
    kindDirectory.isContainer,
  );
  const nodes = boundingBoxOf([...nodeBoxes.values(), ...containers.map(({ box }) => box)]);
  const { x } = nodeBoxes.get(design.entities.get(table.of ?? "")?.store ?? "") ?? bounds;
  const spot = { x, y: nodes.y + nodes.height + gap, ...annotationSize(table) };
  for (const { box } of annotations.toSorted(ascending((each) => each.box.x)))
    if (overlaps(spot, box)) spot.x = box.x + box.width + gap;
  return roundPoint(spot);
}

/** The ID of the entity that its list should open. */
export const requestedRecordSlice = defineSlice<string | undefined>(() => undefined);

/** Opens the settings that a table shows. */
export function openTableSource(session: Session, { shows, of = "" }: TableSource): void {
  if (shows === "steps") showSettings(session, "journeys", legendJourneyOf(session.store.getState().design, of));
  else showDesignSettings(session, shows === "entity" ? "entities" : "endpoints");
  if (shows === "entity") uiStore(session).set(requestedRecordSlice, of);
}
