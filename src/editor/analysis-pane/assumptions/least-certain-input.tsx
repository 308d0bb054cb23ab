import { type KeyboardEvent, type ReactElement, useLayoutEffect, useRef } from "react";
import { describeInput } from "#src/core/metrics/text/likely-text.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import { CalibrateLink, InputField } from "./input-field.tsx";
import { useRankedInputs } from "./use-likely-ranges.ts";
import { useRowsWhileEditing } from "./use-rows-while-editing.ts";

/** Names the input to measure next, or says why there's none. Enter moves on to the next one. */
export function LeastCertainInput(): ReactElement {
  const { inputs, status, emptyText } = useRankedInputs();
  const session = useSessionCommands();
  const { rows, listProps, release } = useRowsWhileEditing(inputs);
  const [input] = rows;
  const group = useRef<HTMLFieldSetElement>(null);
  const edited = useRef<EventTarget>(null);
  // Read this before the next input replaces the focused field.
  const hasFocus = group.current?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (!hasFocus || document.activeElement !== document.body) return;
    (group.current?.querySelector<HTMLElement>("input, [aria-haspopup]") ?? group.current)?.focus();
    release();
  });

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key.startsWith("Arrow")) listProps.onFocus();
    const shortcut = matchShortcut(event.nativeEvent, ["Ctrl+Z", "Ctrl+Shift+Z"]);
    if (shortcut === null || event.target === edited.current) return;
    event.preventDefault();
    session[shortcut === "Ctrl+Z" ? "undo" : "redo"]();
    release();
  }

  /** Runs on key up, when the field shows whether it accepted the text. */
  function advance({ key, target }: KeyboardEvent): void {
    const field = group.current?.querySelector<HTMLInputElement>("input:not([aria-invalid])");
    if (key !== "Enter" || field !== target) return;
    edited.current = null;
    field.select();
    release();
  }

  return (
    <fieldset
      ref={group}
      tabIndex={-1}
      aria-label="Least certain input"
      aria-busy={status === "pending" || status === "outdated"}
      {...listProps}
      onKeyDown={onKeyDown}
      onKeyUp={advance}
      onChange={({ target }) => {
        edited.current = target;
        listProps.onFocus();
      }}
    >
      {input === undefined ? (
        <p>{emptyText}</p>
      ) : (
        <>
          <p title={describeInput(input)} aria-live={hasFocus ? "polite" : "off"} aria-atomic>
            Least certain: <b>{isolateRtl(input.title)}</b>
          </p>
          <CalibrateLink input={input} />
          <InputField key={input.key} input={input} />
        </>
      )}
    </fieldset>
  );
}
