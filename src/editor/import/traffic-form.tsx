import { type FormEvent, type ReactNode, useCallback, useId } from "react";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { useLabelsWithDrafts } from "#src/editor/widgets/fields/use-text-editing.ts";
import type { ImportChoices } from "#src/io/import/import-preview.ts";
import styles from "./import-dialog.module.css";
import type { ImportDraft } from "./import-draft.ts";

interface TrafficFormProps {
  /** "kept" means that the design being updated already has traffic. */
  readonly traffic: "unknown" | "measured" | "kept";
  readonly choices: ImportChoices;
  readonly onChange: ImportDraft["setAmount"];
  readonly onSubmit: () => void;
  /** The dialog's buttons. */
  readonly children: ReactNode;
}

const rateFields = [
  { key: "readsPerSecond", label: "Peak reads per second", unit: "reads/s" },
  { key: "writesPerSecond", label: "Peak writes per second", unit: "writes/s" },
] as const;
const samplingLabel = "Sampling rate";
const labelsByTraffic = { unknown: rateFields.map(({ label }) => label), measured: [samplingLabel], kept: [] };
const maxRate = 1e9;

/** The dialog's footer. It has the initial focus, so that typing a rate and pressing Enter completes an import. */
export function TrafficForm({ traffic, choices, onChange, onSubmit, children }: TrafficFormProps) {
  const titleId = useId();
  const hasInvalidText = useLabelsWithDrafts(labelsByTraffic[traffic]).length > 0;
  const markInitialFocus = useCallback((form: HTMLFormElement | null) => {
    form?.querySelector("input, [type=submit]")?.setAttribute("data-autofocus", "");
  }, []);
  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (hasInvalidText) event.currentTarget.querySelector<HTMLElement>("[data-invalid=true] input")?.focus();
    else onSubmit();
  }
  const hasRate = rateFields.some(({ key }) => choices[key] !== undefined);
  return (
    <form ref={markInitialFocus} className={styles["footer"]} onSubmit={submit}>
      {traffic === "unknown" && (
        <fieldset className={styles["fields"]} aria-labelledby={titleId}>
          <strong id={titleId}>Peak traffic</strong>
          {rateFields.map(({ key, label, unit }) => (
            <CompactNumberField
              key={key}
              label={label}
              unit={unit}
              measure="rate"
              min={0}
              max={maxRate}
              value={choices[key] ?? null}
              onCommit={(value) => onChange(key, value)}
              onClear={() => onChange(key, null)}
            />
          ))}
        </fieldset>
      )}
      {traffic === "measured" && (
        <div className={styles["fields"]}>
          <strong aria-hidden="true">{samplingLabel}</strong>
          <CompactNumberField
            label={samplingLabel}
            unit="%"
            min={0.0001}
            max={100}
            placeholder="100"
            isDerived
            value={choices.samplingRate === undefined ? null : roundToDigits(choices.samplingRate * 100, 12)}
            onCommit={(percent) => onChange("samplingRate", percent / 100)}
            onClear={() => onChange("samplingRate", null)}
          />
        </div>
      )}
      <p className={styles["hint"]}>
        {traffic === "measured" &&
          "The percentage of requests that were traced. At 1%, each trace counts as 100 requests."}
        {traffic === "kept" && "Your positions, names, and settings are kept. You can undo the update in one step."}
        {traffic === "unknown" &&
          (hasRate
            ? "You can change the traffic at any time after the import."
            : "Enter a rate to find the bottleneck, or leave these empty to import only the diagram.")}
      </p>
      {children}
    </form>
  );
}
