import { type ReactElement, type Ref, useRef, useState } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { isEnterOrEscape } from "#src/editor/widgets/shortcuts.ts";
import styles from "./first-rate-field.module.css";

interface FirstRateFieldProps {
  readonly source: string;
  /** Replaces the visible label, for a field that's next to its client. */
  readonly hiddenLabel?: string;
  readonly inputRef?: Ref<HTMLInputElement>;
  /** Moves the focus, because a rate removes this field. By default, the pane takes it. */
  readonly onDone?: () => void;
}

/** Asks for the rate of a client without traffic. Enter or leaving applies it. */
export function FirstRateField({ source, hiddenLabel, inputRef, onDone }: FirstRateFieldProps): ReactElement {
  const session = useSessionCommands();
  const name = useSession(({ design }) => nodeName(design, source));
  const group = useRef<HTMLFieldSetElement>(null);
  const [text, setText] = useState("");
  const [error, setError] = useState<string>();
  const leave = onDone ?? (() => group.current?.closest<HTMLElement>("[tabindex]")?.focus());

  /** Returns false if the rate is rejected. */
  function submit(rate: string): boolean {
    if (rate.trim() === "") return true;
    const parsed = parseAmount(rate, { unit: "/s", measure: "rate", min: 0 });
    if (parsed.kind !== "value") {
      setError(parsed.kind === "problem" ? parsed.message : "Enter a rate with a unit, such as 1k/s.");
      return false;
    }
    const design = session.getDesign();
    const args = { source, ratePerSecond: parsed.value };
    if (!session.runOrNotify(`Set request rate of ${name}`, setRate, args)) return false;
    // The first rate brings the first results, which the client's inspector would cover.
    if (!hasTraffic(design) && callsFrom(design, source).length > 0) session.select([], []);
    return true;
  }

  return (
    <fieldset
      ref={group}
      className={styles["rate"]}
      disabled={useIsReadOnly()}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || submit(text)}
      onKeyDown={(event) => {
        if (!isEnterOrEscape(event)) return;
        consumeEvent(event);
        if (event.key === "Escape" || submit(text)) leave();
      }}
    >
      <Field label={hiddenLabel ?? `Request rate from ${name}`} hideLabel={!!hiddenLabel} error={error}>
        {(ids) => (
          <input
            {...ids}
            ref={inputRef}
            placeholder={hiddenLabel ?? "1k/s, or 5M a day"}
            value={text}
            inputMode="decimal"
            autoComplete="off"
            spellCheck={false}
            onChange={({ target }) => {
              setText(target.value);
              setError(undefined);
            }}
          />
        )}
      </Field>
      <p>
        {(text === "" ? ["100/s", "1k/s", "10k/s"] : [text]).map((rate) => (
          // Keep these out of the tab order, because keyboard users can type the rate.
          <Button key={rate} size="small" tabIndex={-1} onClick={() => submit(rate) && leave()}>
            {text === "" ? rate : "Set rate"}
          </Button>
        ))}
      </p>
    </fieldset>
  );
}
