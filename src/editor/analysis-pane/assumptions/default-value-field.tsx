import { kindDirectory } from "#library/catalog.ts";
import { conditionLabels } from "#src/core/assumptions/guessed-traffic.ts";
import { userValueOf } from "#src/core/assumptions/user-value.ts";
import { setEdgeSetting, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { capitalize, formatNumber, inSentence } from "#src/core/util/format.ts";
import { fieldUnit, toDisplayUnit, toFileUnit } from "#src/editor/shared/amount-units.ts";
import { setRequirement } from "#src/editor/shared/set-requirement.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { InlineField } from "../inline-field.tsx";
import type { DescribedDefault } from "./use-assumptions.ts";

interface DefaultValueFieldProps {
  readonly design: Design;
  readonly assumption: DescribedDefault;
}

/** Shows a default value. Entering a value overrides it, and clearing the field restores it. */
export function DefaultValueField({ design, assumption }: DefaultValueFieldProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { of, id, setting: key, value: defaultValue, text } = assumption;
  const { title, unit, input, minimum, maximum, choices = [] } = text.field;
  const userValue = userValueOf(design, assumption);

  function save(value: number | string | undefined): string | null {
    const label = `Change ${inSentence(title)}`;
    if (of === "node") return session.run(label, setSetting, { id, key, value, kinds: kindDirectory });
    if (of === "edge") return session.run(label, setEdgeSetting, { id, key, value });
    return setRequirement(session, "peakFactor", typeof value === "number" ? value : undefined);
  }

  const shared = { label: text.name, disabled: isReadOnly };
  const displayUnit = unit === "per second" ? "req/s" : fieldUnit(unit).unit;
  return (
    <InlineField scope={`default ${assumption.key}`} isAssumed>
      {typeof defaultValue === "string" ? (
        <SelectField
          hideLabel
          {...shared}
          value={typeof userValue === "string" ? userValue : defaultValue}
          options={choices.map(({ value, title }) => ({ value, label: capitalize(conditionLabels[value] ?? title) }))}
          onChange={(selected) => save(selected === defaultValue ? undefined : selected)}
        />
      ) : (
        <CompactNumberField
          {...shared}
          value={typeof userValue === "number" ? toDisplayUnit(userValue, unit) : null}
          placeholder={formatNumber(toDisplayUnit(defaultValue, unit), { digits: 4 })}
          stepFrom={toDisplayUnit(defaultValue, unit)}
          integer={input === "integer"}
          {...definedFields({ unit: displayUnit })}
          {...(minimum !== undefined && { min: toDisplayUnit(minimum, unit) })}
          {...(maximum !== undefined && { max: toDisplayUnit(maximum, unit) })}
          onCommit={(amount) => save(toFileUnit(amount, unit))}
          onClear={() => save(undefined)}
        />
      )}
    </InlineField>
  );
}
