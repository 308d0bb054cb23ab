import { type KeyboardEvent, type ReactElement, useId, useState } from "react";
import { type DecidingGuess, formatGuessValue } from "#src/analysis/metrics/deciding-guess.ts";
import { formatFieldAmount, parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { isEnterOrEscape } from "#src/editor/widgets/shortcuts.ts";
import styles from "./answer.module.css";

interface GuessFieldProps {
  readonly guess: DecidingGuess;
  /** Moves the focus, because a value removes this field. */
  readonly onDone: () => void;
}

/** Ends the answer's sentence with its guess. Enter sets the number, and so does leaving the field after a change. */
export function GuessField({ guess, onDone }: GuessFieldProps): ReactElement {
  const { target, name, unit, suffix } = guess;
  const isCapacity = target.type === "setting" && target.key === "capacityPerSecond";
  const basis = isCapacity ? "A guess for the current mix of reads and writes" : "A guess";
  const session = useSessionCommands();
  const errorId = useId();
  const [typed, setTyped] = useState<string | null>(null);
  const [error, setError] = useState<string | null>(null);
  const editable = formatFieldAmount(guess.value);
  const text = typed ?? formatGuessValue(guess);

  function reset(): void {
    setTyped(null);
    setError(null);
  }

  /** Returns false if the text is invalid. */
  function submit(): boolean {
    const field = { unit, min: 0, value: guess.value, ...(unit === "%" && { max: 100 }) };
    const parsed = parseAmount(typed ?? editable, field);
    if (parsed.kind === "value") void save(parsed.value);
    else
      setError(parsed.kind === "problem" ? parsed.message : "That number is ambiguous. Enter it without separators.");
    return parsed.kind === "value";
  }

  async function save(value: number): Promise<void> {
    // The command needs the compiler, which the editor doesn't load at startup.
    const loaded = await import("#src/analysis/editing/set-guess.ts").catch(() => null);
    if (loaded === null) return setError("Couldn't load this edit. Check your connection, and try again.");
    const problem = session.run(`Set ${name}`, loaded.setGuess, { ...guess, value });
    if (problem === null) reset();
    else setError(problem);
  }

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>): void {
    if (!isEnterOrEscape(event)) return;
    consumeEvent(event);
    const isDone = event.key === "Escape" || submit();
    if (!isDone) return;
    // Without the typed text, the blur that follows doesn't set it again.
    event.currentTarget.value = editable;
    reset();
    onDone();
  }

  return (
    <>
      <input
        className={styles["guess"]}
        style={{ width: `${Math.min(text.length, 12) + 3}ch` }}
        aria-label={`Assumed ${name}`}
        aria-invalid={error !== null}
        aria-describedby={error === null ? undefined : errorId}
        title={`${basis}. Type the real value, or press Enter to confirm it.`}
        inputMode="decimal"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onFocus={({ currentTarget }) => {
          if (typed !== null) return;
          // A thousands separator would be ambiguous once edited. A later render would clear the selection.
          currentTarget.value = editable;
          currentTarget.select();
          setTyped(editable);
        }}
        onChange={({ currentTarget }) => {
          setTyped(currentTarget.value);
          setError(null);
        }}
        onBlur={({ currentTarget }) => {
          // If only the window lost focus, the user can resume typing.
          if (document.activeElement === currentTarget) return;
          if ([editable, ""].includes(currentTarget.value.trim())) reset();
          else submit();
        }}
        onKeyDown={onKeyDown}
      />
      {isolateRtl(suffix)}.
      {error !== null && (
        <span id={errorId} className={styles["error"]}>
          {error}
        </span>
      )}
    </>
  );
}
