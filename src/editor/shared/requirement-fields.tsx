import { requirementFields } from "#src/core/design/requirements.ts";
import { NO_VALUE } from "#src/core/util/format.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { AmountField } from "./amount-field.tsx";
import { formatDefaultValue } from "./amount-units.ts";
import styles from "./requirement-fields.module.css";
import { setRequirement } from "./set-requirement.ts";

interface RequirementFieldsProps {
  /** The heading of the requirement group to show. */
  readonly heading: string;
  /** Omits the advanced fields. */
  readonly isShort?: boolean;
}

/** Shows one group of requirement fields in two columns. An unset field shows its default as a placeholder. */
export function RequirementFields({ heading, isShort = false }: RequirementFieldsProps) {
  const { requirements } = useDesign();
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const fields = requirementFields.filter(({ group, advanced }) => group === heading && !(isShort && advanced));
  if (fields.length === 0) return null;
  return (
    <fieldset className={styles["fields"]} disabled={isReadOnly}>
      {fields.map((field) => {
        // The file stores recovery objectives in milliseconds, but people state them in minutes.
        const isInMinutes = field.unit === "ms" && field.name.startsWith("recovery");
        const scale = isInMinutes ? minuteMs : 1;
        const value = requirements[field.name];
        return (
          <AmountField
            key={field.name}
            field={isInMinutes ? { ...field, unit: "minutes" } : field}
            value={value === undefined ? null : value / scale}
            placeholder={formatDefaultValue(field) ?? NO_VALUE}
            onWrite={(amount) =>
              setRequirement(session, field.name, amount && (isInMinutes ? Math.round(amount * scale) : amount))
            }
          />
        );
      })}
    </fieldset>
  );
}
