import { type SetStateAction, useState } from "react";
import type { SequenceLayout, SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { asJourney } from "#src/analysis/editing/journeys/as-journey.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { Route } from "#src/core/design/route.ts";
import type { Session } from "#src/editor/session/session.ts";
import { runOnRow } from "#src/editor/shared/journeys/selected-row.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { indexesOf, movePast, type RouteEdit } from "./row-commands.ts";

type SequencePopup =
  | { readonly type: "label" | "options"; readonly key: string }
  | { readonly type: "menu"; readonly key: string; readonly point: Position }
  /** Adds a call after the row with `key`, or else at the end. */
  | { readonly type: "add"; readonly key?: string; readonly callerIds: readonly string[] };

interface CallPosition {
  readonly callerId: string;
  readonly index: number;
}

export interface SequenceEditor {
  readonly session: Session;
  /** For a row, these are the design and the ID that it has as a journey. */
  readonly design: Design;
  readonly journeyId: string;
  /** The journey's own route. A row has none. */
  readonly route: Route | undefined;
  readonly layout: SequenceLayout;
  /** Undefined only if the journey makes no calls. */
  readonly selected: SequenceRow | undefined;
  readonly popup: SequencePopup | null;
  select(row: SequenceRow): void;
  setPopup(popup: SetStateAction<SequencePopup | null>): void;
  /** Runs an edit as one undo step, and then selects the call at `next`. Returns false if it's rejected. */
  edit(label: string, command: RouteEdit, next?: CallPosition): boolean;
  move(row: SequenceRow, sibling: SequenceRow): void;
}

export function useSequenceEditor(id: string, layout: SequenceLayout): SequenceEditor {
  const session = useSessionCommands();
  const stored = useDesign();
  const { design, journeyId } = asJourney(stored, id);
  const route = stored.journeys.get(id)?.route;
  const { rows } = layout;
  // A removed row's key stays selected, so that undo returns to it. Until then, the row at its index is active.
  const [selection, setSelection] = useState({ key: "", index: 0 });
  const [pending, setPending] = useState<CallPosition | null>(null);
  const [popup, setPopup] = useState<SequencePopup | null>(null);
  const selected = rows.find(({ key }) => key === selection.key) ?? rows[selection.index] ?? rows.at(-1);
  const select = (row: SequenceRow): void => setSelection({ key: row.key, index: rows.indexOf(row) });
  if (pending !== null) {
    const matches = rows.filter((row) => indexesOf(row, pending.callerId).includes(pending.index));
    const match = matches.find(({ parentKey }) => parentKey === selected?.parentKey) ?? matches[0];
    if (match !== undefined) select(match);
    setPending(null);
  }
  // A collaborator can remove the call that a popup edits.
  if (popup?.key !== undefined && popup.key !== selected?.key) setPopup(null);

  const edit: SequenceEditor["edit"] = (label, command, next) => {
    if (session.getDesign() !== stored) {
      session.notify("info", "The design changed in the meantime. Try again.");
      return false;
    }
    const isDone = runOnRow(session, label, command, { journeyId: id });
    if (isDone && selected !== undefined) select(selected);
    if (isDone && next !== undefined) setPending(next);
    return isDone;
  };
  const move: SequenceEditor["move"] = (row, sibling) => {
    const callerId = row.call.caller;
    const isUp = sibling.box.y < row.box.y;
    const index = indexesOf(sibling, callerId).at(isUp ? 0 : -1) ?? 0;
    edit(
      `Move ${callName(design, row)} ${isUp ? "before" : "after"} ${callName(design, sibling)}`,
      movePast(row, sibling),
      { callerId, index },
    );
  };
  return { session, design, journeyId, route, layout, selected, popup, select, setPopup, edit, move };
}

export const targetOf = ({ hops, call }: SequenceRow): string => (hops.at(-1) ?? call).target;

/** Includes the target, because many calls share a default label such as "Read". */
export function callName(design: Design, row: SequenceRow): string {
  return `“${row.label}” (${nodeName(design, targetOf(row))})`;
}
