import { X } from "lucide-react";
import { useMemo, useRef, useState } from "react";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useDesign, useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { listNotes } from "#src/features/interview/model/recording/list-notes.ts";
import { candidate, type Recording } from "#src/features/interview/model/recording/recording.ts";
import { minuteOf } from "#src/features/interview/model/round/phases.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import { useLog } from "../interview-context.ts";
import { SingleLineForm } from "../single-line-form.tsx";
import { useNoteDraft } from "./note-draft.ts";
import styles from "./scoring.module.css";

const nextNoteId = ({ store, by }: InterviewLog): string =>
  `note-${store.getState().recording.events.findLast((event) => event.by === by)?.seq ?? 0}`;

/** Adds a note on Enter, attached to the given time and the selected components. Interviewers' notes are private. */
export function NoteInput({ atMs }: { readonly atMs: number }) {
  const log = useLog();
  const field = useRef<HTMLInputElement>(null);
  const design = useDesign();
  const selectedIds = [...useSession((state) => state.selectedNodes)].filter((id) => design.nodes.has(id));
  useRegisteredActions(
    useMemo((): readonly Action[] => {
      const run = () => field.current?.focus();
      return [{ id: "write-note", name: "Add note", group: "edit", shortcuts: ["N"], disabledReason: () => null, run }];
    }, []),
  );
  const subjectSuffix = selectedIds.length === 0 ? "" : ` about ${formatNameList(nodeNames(design, selectedIds))}`;
  const isPrivate = log.by !== candidate;
  const [draft, setDraft] = useNoteDraft(log.store.getState().recording.id, isPrivate ? "private" : "shared");
  return (
    <SingleLineForm
      inputRef={field}
      text={draft ?? ""}
      onChange={(text) => setDraft(text || null)}
      label={`Add a ${isPrivate ? "private " : ""}note at minute ${minuteOf(atMs)}${subjectSuffix}`}
      onEnter={(text) => log.add({ type: "note", id: nextNoteId(log), text, at: selectedIds, isPrivate, of: atMs })}
    />
  );
}

const noteTags = new Map([
  ["+", ["+", "Good"]],
  ["-", ["−", "Weak"]],
  ["−", ["−", "Weak"]],
  ["?", ["?", "Follow up"]],
]);

interface NoteListProps {
  readonly recording: Recording;
  readonly onGoTo?: (atMs: number, nodeIds: readonly string[]) => void;
}

export function NoteList({ recording, onGoTo }: NoteListProps) {
  const log = useLog();
  const [highlightedIds, setHighlightedIds] = useState<readonly string[] | undefined>();
  useOutline(highlightedIds);
  return (
    <ul className={styles["notes"]} aria-label="Notes">
      {listNotes(recording).map(({ id, by, author, atMs, at, text, isPrivate }) => {
        const [symbol, meaning] = noteTags.get(text.charAt(0)) ?? [];
        return (
          <li key={`${by} ${id}`}>
            <button
              type="button"
              onBlur={() => setHighlightedIds(undefined)}
              onClick={() => {
                onGoTo?.(atMs, at);
                setHighlightedIds(at);
              }}
            >
              <small>min {minuteOf(atMs)}</small>{" "}
              {symbol !== undefined && (
                <b role="img" aria-label={`${meaning}:`}>
                  {symbol}
                </b>
              )}{" "}
              <span>
                {by !== log.by && <em>{author}: </em>}
                {symbol === undefined ? text : text.slice(1).trim()}
              </span>
            </button>
            {by === log.by && (
              <IconButton
                size="small"
                label="Delete note"
                icon={<X />}
                onClick={() => log.add({ type: "note", id, text: "", at: [], isPrivate })}
              />
            )}
          </li>
        );
      })}
    </ul>
  );
}
