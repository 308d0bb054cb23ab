import { ArrowDown, ArrowUp, Ellipsis, Pencil, Plus, SlidersHorizontal, Split, Trash2 } from "lucide-react";
import type { ReactElement } from "react";
import { findById } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import styles from "./sequence.module.css";
import { runOrExplain } from "./sequence-actions.ts";
import type { SequenceEditor } from "./use-sequence-editor.ts";

const buttons = [
  ["call-add", "Add call", Plus],
  ["call-label", "Label", Pencil],
  ["call-parallel", "Parallel", Split],
  ["call-options", "Options", SlidersHorizontal],
  ["call-up", "", ArrowUp],
  ["call-down", "", ArrowDown],
  ["call-remove", "Remove", Trash2],
] as const;

interface SequenceToolbarProps {
  readonly editor: SequenceEditor;
  readonly actions: readonly Action[];
}

export function SequenceToolbar({ editor, actions }: SequenceToolbarProps): ReactElement {
  const { session, selected, setPopup } = editor;
  const reset = findById(actions, "call-reset");
  const isDisabled = (action: Action): boolean => Boolean(action.disabledReason?.(session.getState()));
  return (
    <fieldset className={styles["toolbar"]} aria-label="Selected call">
      {selected && <b>Step {selected.number}</b>}
      {buttons.map(([id, text, Icon]) => {
        const action = findById(actions, id);
        const keys = action?.browserShortcuts?.[0] ?? "";
        return (
          action && (
            <Tooltip key={id} content={action.name} shortcut={keys} side="top">
              <Button
                variant="quiet"
                size="small"
                icon={<Icon />}
                aria-label={action.name}
                aria-keyshortcuts={keys}
                aria-disabled={isDisabled(action)}
                {...(action.isOn && { pressed: action.isOn() })}
                onClick={() => runOrExplain(editor, action)}
              >
                {text === "" ? undefined : (
                  <span className={styles["caption"]}>
                    {text} <Kbd keys={keys} />
                  </span>
                )}
              </Button>
            </Tooltip>
          )
        );
      })}
      {selected && (
        <IconButton
          label="More actions"
          icon={<Ellipsis />}
          size="small"
          tooltipSide="top"
          aria-haspopup="menu"
          onClick={({ currentTarget }) =>
            setPopup({ type: "menu", key: selected.key, point: currentTarget.getBoundingClientRect() })
          }
        />
      )}
      {reset === undefined || isDisabled(reset) ? null : (
        <Button className={styles["reset"]} variant="quiet" size="small" onClick={reset.run}>
          {reset.name}
        </Button>
      )}
    </fieldset>
  );
}
