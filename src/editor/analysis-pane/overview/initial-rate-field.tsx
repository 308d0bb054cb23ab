import { catalog } from "#library/catalog.ts";
import { setRate } from "#src/core/design/commands/set-rate.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { findSingleRates } from "#src/core/inference/rules/read-write-split.ts";
import { findLikelySource } from "#src/editor/shared/likely-traffic-source.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import styles from "../tabs.module.css";

interface InitialRateFieldProps {
  readonly design: Design;
  /** Called when the field gains or loses focus. */
  readonly onEditingChange: (isEditing: boolean) => void;
}

/** Prompts for a request rate, which is the only input that the analysis requires. */
export function InitialRateField({ design, onEditingChange }: InitialRateFieldProps) {
  const { run } = useSessionCommands();
  const [journey] = design.journeys.values();
  const source = journey?.source ?? findLikelySource(design, catalog);
  if (source === null) return <p className={styles["quiet"]}>Add a client and connect it to a component first.</p>;
  // Typing the first digit can split the client's traffic into read and write journeys, so look up their combined rate.
  const single = findSingleRates(design).rates.find((rate) => rate.journey.source === source);
  const set = (ratePerSecond: number): string | null =>
    run("Set request rate", setRate, {
      source,
      ratePerSecond,
      ...(journey && single === undefined && { operation: journey.operation ?? "read" }),
    });
  return (
    <fieldset className={styles["first"]} onFocus={() => onEditingChange(true)} onBlur={() => onEditingChange(false)}>
      <NumberField
        label={`Request rate from ${nodeName(design, source)}`}
        unit="/s"
        min={0}
        value={single?.total ?? journey?.ratePerSecond ?? null}
        placeholder="1k, or 5M a day"
        onCommit={set}
      />
    </fieldset>
  );
}
