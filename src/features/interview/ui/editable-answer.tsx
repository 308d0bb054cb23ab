import { Pencil, Undo2 } from "lucide-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { type FailureQuestion, setFailureAnswer } from "#src/core/design/commands/decision-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import styles from "./drill.module.css";

interface EditableAnswerProps {
  readonly node: DesignNode;
  readonly question: FailureQuestion;
  /** The name of the drill step, such as "Detect". */
  readonly label: string;
  readonly note: ReactNode;
  readonly computed: string;
  /** The user's answer, or null if there isn't one. */
  readonly userAnswer: string | null;
}

/** Shows a failure drill answer. The user's text, if any, appears above the computed answer. */
export function EditableAnswer({ node, question, label, note, computed, userAnswer }: EditableAnswerProps) {
  const { run } = useSessionCommands();
  const [isEditing, setEditing] = useState(false);
  const [isRejected, setRejected] = useState(false);
  const editButton = useRestoreFocus(isEditing);
  function save(text: string): string | null {
    const name = recordName(node);
    const savedText = text.trim() === computed ? "" : text;
    const error = run(`Answer “${label}” for ${name}`, setFailureAnswer, { ...question, id: node.id, text: savedText });
    setRejected(error !== null);
    return error;
  }
  return (
    <li className={styles["answer"]}>
      <div className={styles["asked"]}>
        <b>{label}</b>
        {note}
      </div>
      {isEditing ? (
        // biome-ignore lint/a11y/noStaticElementInteractions: the wrapper only handles events from the field inside it.
        <div
          ref={focusField}
          className={styles["writing"]}
          onBlur={() => setEditing(isRejected)}
          onKeyDownCapture={(event) => {
            const isEnd = event.key === "Escape" || (event.key === "Enter" && (event.ctrlKey || event.metaKey));
            if (!isEnd || isComposing(event)) return;
            // Escape ends editing without closing the dialog.
            event.preventDefault();
            event.stopPropagation();
            if (event.target instanceof HTMLElement) event.target.blur();
          }}
        >
          <TextField label={label} hideLabel multiline value={userAnswer ?? computed} onCommit={save} />
          <p className={styles["note"]}>Saved in the design as you type.</p>
        </div>
      ) : (
        <div className={styles["told"]}>
          <p>{userAnswer ?? computed}</p>
          {userAnswer === null ? null : (
            <p className={styles["note"]}>
              <b>Computed:</b> {computed}
            </p>
          )}
        </div>
      )}
      <div className={styles["tools"]} hidden={isEditing}>
        {userAnswer === null ? null : (
          <IconButton label="Use computed answer" icon={<Undo2 size={14} />} size="small" onClick={() => save("")} />
        )}
        <IconButton
          ref={editButton}
          label={`Edit answer: ${label}`}
          icon={<Pencil size={14} />}
          size="small"
          onClick={() => setEditing(true)}
        />
      </div>
    </li>
  );
}

function focusField(wrapper: HTMLElement | null): void {
  wrapper?.querySelector("textarea")?.focus();
}

/** Returns focus to the edit button if editing ends from the keyboard. */
function useRestoreFocus(isEditing: boolean) {
  const button = useRef<HTMLButtonElement>(null);
  const wasEditing = useRef(false);
  useEffect(() => {
    const { activeElement } = document;
    const isFocusLost = activeElement === document.body || activeElement instanceof HTMLDialogElement;
    if (wasEditing.current && !isEditing && isFocusLost) button.current?.focus();
    wasEditing.current = isEditing;
  }, [isEditing]);
  return button;
}
