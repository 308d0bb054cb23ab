import { catalog, kindDirectory } from "#library/catalog.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import type { Annotation, Position } from "#src/core/design/document.ts";
import {
  annotationTextHeight,
  annotationTextWidth,
  defaultAnnotationSize,
} from "#src/core/design/geometry/annotation-text.ts";
import {
  type Box,
  bottomOf,
  boxBetween,
  overlaps,
  roundPoint,
  type Size,
  segmentsAlong,
} from "#src/core/design/geometry/box.ts";
import { noteLeaderLine } from "#src/core/design/geometry/note-leader-line.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { maxOf } from "#src/core/util/collections.ts";
import type { Draft } from "./design-draft.ts";
import type { ParsedNote, ParsedText } from "./parsed-text.ts";

/** The length of the leader line between a component and its note. */
const leaderLength = 13;
/** The gap between the diagram and the unpinned notes below it, and between those notes. */
const noteGap = 38;
/**
 * The maximum distance and step size of the search for a note's position around its component. If no space is free, the
 * note overlaps something.
 */
const [maxDistance, step] = [900, 19];
/** Penalties, in distance units, for a leader line that crosses an element and for a note that covers a connection. */
const penalties = { crossed: 400, covered: 150 } as const;

interface Note {
  readonly annotation: Annotation & Required<Pick<Annotation, "size">>;
  readonly nodeId: string | null;
}

/**
 * Adds the text's new notes. Notes on new components are added before layout, so that layout leaves space for them.
 * Other notes are placed afterward in free space.
 */
export class NotePlanner {
  readonly #draft: Draft;
  readonly #all: readonly Note[];
  readonly #later: readonly Note[];

  constructor({ notes }: ParsedText, ids: readonly string[], added: ReadonlySet<string>, draft: Draft) {
    this.#draft = draft;
    const keyOf = (nodeId: string | null, text: string) => JSON.stringify([nodeId, text]);
    const existingKeys = new Set(
      [...draft.annotations.values()].map(({ text = "", pinnedTo = null }) => keyOf(pinnedTo, text)),
    );
    const newNotes = notes.flatMap((parsedNote): readonly Note[] => {
      const nodeId = parsedNote.nodeIndex === undefined ? null : ids[parsedNote.nodeIndex];
      const annotation = this.#noteOf(parsedNote);
      return nodeId === undefined || existingKeys.has(keyOf(nodeId, annotation.text ?? ""))
        ? []
        : [{ annotation, nodeId }];
    });
    const isEarly = ({ nodeId }: Note) =>
      nodeId !== null && added.has(nodeId) && !kindDirectory.isContainer(draft.kindOf(nodeId));
    this.#all = newNotes;
    this.#later = newNotes.filter((note) => !isEarly(note));
    const stackHeights = new Map<string, number>();
    for (const { annotation, nodeId } of newNotes.filter(isEarly)) {
      const notePosition = below({ height: stackHeights.get(nodeId ?? "") ?? nodeSize.height });
      this.#pin(annotation, nodeId ?? "", notePosition);
      stackHeights.set(nodeId ?? "", notePosition.y + annotation.size.height);
    }
  }

  #noteOf({ text: rawText }: ParsedNote): Note["annotation"] {
    const text = rawText.slice(0, limits.textFieldLength);
    const note = { id: this.#draft.newId("note"), type: "note", text, colour: "yellow" } as const;
    const width = annotationTextWidth(note, nodeSize.width);
    return { ...note, size: { width, height: annotationTextHeight(note, width) } };
  }

  #pin(annotation: Annotation, nodeId: string, position: Position): void {
    this.#draft.annotations.set(annotation.id, { ...annotation, pinnedTo: nodeId, position });
  }

  /** Places the remaining notes. Call it after all components have positions. */
  placeOthers(): void {
    if (this.#later.length > 0) this.#placeLater();
    // Reinsert the notes, so that they're stored in the text's order and not in the order of placement.
    const { annotations } = this.#draft;
    for (const { annotation } of this.#all) {
      const placed = annotations.get(annotation.id) ?? annotation;
      annotations.delete(annotation.id);
      annotations.set(annotation.id, placed);
    }
  }

  #placeLater(): void {
    const scene = sceneOf(this.#draft.design, kindDirectory.isContainer);
    const { nodeBoxes, containers, annotations, bounds } = scene;
    const taken: Box[] = [...nodeBoxes.values(), ...annotations.map(({ box }) => box)];
    const boxes = new Map<string, Box>([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
    const lines = [...routeScene(scene, catalog).values()].flatMap(({ points }) =>
      segmentsAlong(points).map((segment) => boxBetween(...segment)),
    );
    let y = maxOf(taken, (box) => bottomOf(box), bottomOf(bounds)) + noteGap;
    for (const { annotation, nodeId } of this.#later) {
      const box = nodeId === null ? undefined : boxes.get(nodeId);
      if (nodeId === null || box === undefined) {
        const width = annotationTextWidth(annotation, defaultAnnotationSize.note.width);
        const size = { width, height: annotationTextHeight(annotation, width) };
        const position = { x: Math.round(bounds.x), y: Math.round(y) };
        this.#draft.annotations.set(annotation.id, { ...annotation, size, position });
        y += size.height + noteGap;
        continue;
      }
      const notePosition = findFreePosition(box, annotation.size, taken, lines);
      taken.push({ x: box.x + notePosition.x, y: box.y + notePosition.y, ...annotation.size });
      this.#pin(annotation, nodeId, notePosition);
    }
  }
}

function below({ height }: Pick<Box, "height">) {
  return { x: 0, y: height + leaderLength };
}

/** Finds free space for a note, preferring below the component, then above, then to the side. Avoids connections. */
function findFreePosition(nodeBox: Box, size: Size, taken: readonly Box[], lines: readonly Box[]): Position {
  let best: { readonly notePosition: Position; readonly cost: number } | null = null;
  for (let distance = leaderLength; distance < maxDistance; distance += step) {
    const candidates: readonly Position[] = [
      { x: 0, y: nodeBox.height + distance },
      { x: 0, y: -distance - size.height },
      { x: nodeBox.width + distance, y: 0 },
      { x: -distance - size.width, y: 0 },
    ];
    for (const [index, { x, y }] of candidates.entries()) {
      const box = { x: nodeBox.x + x, y: nodeBox.y + y, ...size };
      if (taken.some((other) => overlaps(box, other))) continue;
      const line = noteLeaderLine(box, nodeBox);
      const path = line === null ? box : boxBetween(...line);
      const crossed = taken.filter((other) => other !== nodeBox && overlaps(path, other)).length;
      const covered = lines.filter((other) => overlaps(box, other)).length;
      const cost = distance + index + penalties.crossed * crossed + penalties.covered * covered;
      if (best === null || cost < best.cost) best = { notePosition: roundPoint({ x, y }), cost };
    }
    if (best !== null && best.cost <= distance) break;
  }
  return best?.notePosition ?? below(nodeBox);
}
