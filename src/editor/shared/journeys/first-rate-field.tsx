import { setRate } from "#src/core/design/commands/journey-commands.ts";
import { nodeName } from "#src/core/design/names.ts";
import { findSingleRates } from "#src/core/inference/rules/read-write-split.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";

interface FirstRateFieldProps {
  readonly source: string;
  /** The first digit already creates a journey, so the caller must keep this field mounted while it's being edited. */
  readonly onEditingChange: (isEditing: boolean) => void;
}

/** Prompts for the request rate of a client that has no journeys. It's the only input that the analysis requires. */
export function FirstRateField({ source, onEditingChange }: FirstRateFieldProps) {
  const { run } = useSessionCommands();
  const design = useDesign();
  // The first digit can split the traffic into a read and a write journey, so show their combined rate.
  const total = findSingleRates(design).rates.find(({ journey }) => journey.source === source)?.total;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only observes the field's focus.
    <div onFocus={() => onEditingChange(true)} onBlur={() => onEditingChange(false)}>
      <NumberField
        label={`Request rate from ${nodeName(design, source)}`}
        unit="req/s"
        min={0}
        value={total ?? null}
        placeholder="1k, or 5M a day"
        disabled={useIsReadOnly()}
        onCommit={(ratePerSecond) => run("Set request rate", setRate, { source, ratePerSecond })}
      />
    </div>
  );
}
