import { setRequirements } from "#src/core/design/commands/set-requirements.ts";
import type { Design } from "#src/core/design/document.ts";
import { type RequirementField, requirementFields } from "#src/core/design/requirements.ts";
import { inSentence } from "#src/core/util/format.ts";
import { AmountField } from "#src/editor/shared/amount-field.tsx";
import { formatDefaultValue } from "#src/editor/shared/amount-units.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

interface FieldsProps {
  readonly design: Design;
  /** The heading of the requirement group to show. */
  readonly heading: string;
  readonly isShort?: boolean;
}

/** Shows one group of requirement fields in two columns. An unset field shows its default as a placeholder. */
export function RequirementFields({ design: { requirements }, heading, isShort = false }: FieldsProps) {
  const { run } = useSessionCommands();
  const fields = requirementFields.filter(({ group, advanced }) => group === heading && !(isShort && advanced));
  if (fields.length === 0) return null;

  function set({ name, title }: RequirementField, amount: number | undefined): string | null {
    const { [name]: _, ...others } = requirements;
    return run(
      `Set ${inSentence(title)}`,
      setRequirements,
      { requirements: amount === undefined ? others : { ...others, [name]: amount } },
      `requirements ${name}`,
    );
  }

  return (
    <div className={styles["pair"]}>
      {fields.map((field) => (
        <AmountField
          key={field.name}
          field={field}
          value={requirements[field.name] ?? null}
          placeholder={formatDefaultValue(field) ?? "not set"}
          onWrite={(amount) => set(field, amount)}
        />
      ))}
    </div>
  );
}
