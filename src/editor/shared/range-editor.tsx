import { MoveHorizontal } from "lucide-react";
import { type ReactElement, useContext } from "react";
import type { SettingRange } from "#src/core/design/document.ts";
import type { Unit } from "#src/core/design/setting-builders.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatNumber, inSentence } from "#src/core/util/format.ts";
import { toDisplayUnit, toFileUnit, unitLabels } from "#src/editor/shared/amount-units.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import styles from "./range-editor.module.css";

interface RangeEditorProps {
  /** The setting's title, such as "Capacity per instance". */
  readonly title: string;
  readonly unit: Unit;
  readonly integer: boolean;
  /** The most likely value. If it's null, the setting has no value and can't have a range. */
  readonly likely: number | null;
  readonly range: SettingRange | undefined;
  /** Sets the range in one undo step, or removes it if undefined. Returns an error message, or null on success. */
  readonly onChange: (range: SettingRange | undefined) => string | null;
  /** Renders the trigger as an icon button or a text button. */
  readonly variant?: "icon" | "text";
  /** Replaces the trigger. */
  readonly children?: ReactElement;
}

/** Formats a range, such as "800 to 1,200 /s". */
export function formatBounds([low, high]: SettingRange, unit: Unit): string {
  const formatBound = (amount: number) => formatNumber(toDisplayUnit(amount, unit), { digits: 4 });
  const unitLabel = unitLabels[unit];
  return `${formatBound(low)} to ${formatBound(high)}${unitLabel === undefined ? "" : ` ${unitLabel}`}`;
}

/** Edits the uncertainty range of a numeric setting. An unset bound defaults to the most likely value. */
export function RangeEditor({
  title,
  unit,
  integer,
  likely,
  range,
  onChange,
  variant = "icon",
  children,
}: RangeEditorProps) {
  const fieldScope = useContext(FieldScope);
  const name = inSentence(title);
  const label = range === undefined ? `Add range for ${name}` : `Range for ${name}: ${formatBounds(range, unit)}`;
  const trigger =
    variant === "text" ? (
      <Button size="small" variant="quiet" icon={<MoveHorizontal size={13} />} aria-label={label}>
        {range === undefined ? "Add range" : formatBounds(range, unit)}
      </Button>
    ) : (
      <IconButton
        label={label}
        size="small"
        className={styles["trigger"]}
        data-set={range !== undefined}
        icon={<MoveHorizontal size={13} />}
      />
    );
  return (
    <Popover label={`Range for ${name}`} side="left" trigger={children ?? trigger}>
      <div className={styles["editor"]}>
        <h2>Range for {name}</h2>
        {likely === null ? (
          <p>Set the most likely value first, and then add a range around it.</p>
        ) : (
          <FieldScope value={`${fieldScope} range of ${name}`}>
            <Bounds {...{ unit, integer, likely, range, onChange }} />
          </FieldScope>
        )}
      </div>
    </Popover>
  );
}

interface BoundsProps extends Pick<RangeEditorProps, "unit" | "integer" | "range" | "onChange"> {
  readonly likely: number;
}

function Bounds({ unit, integer, likely, range, onChange }: BoundsProps) {
  const shownLikely = toDisplayUnit(likely, unit);
  const unitLabel = unitLabels[unit];
  const fieldProps = {
    integer,
    ...definedFields({ unit: unitLabel }),
    stepFrom: shownLikely,
  };
  const likelyText = formatNumber(shownLikely, { digits: 6 });
  return (
    <>
      <div className={styles["bounds"]}>
        <NumberField
          label="Low"
          value={range === undefined ? null : toDisplayUnit(range[0], unit)}
          placeholder={likelyText}
          max={shownLikely}
          {...fieldProps}
          onCommit={(low) => onChange([toFileUnit(low, unit), range?.[1] ?? likely])}
        />
        <span className={styles["likely"]}>
          <span>Likely</span>
          <b>
            {likelyText}
            {unitLabel === undefined ? "" : ` ${unitLabel}`}
          </b>
        </span>
        <NumberField
          label="High"
          value={range === undefined ? null : toDisplayUnit(range[1], unit)}
          placeholder={likelyText}
          min={shownLikely}
          {...fieldProps}
          onCommit={(high) => onChange([range?.[0] ?? likely, toFileUnit(high, unit)])}
        />
      </div>
      <p>The likely range of each metric uses these bounds. The Assumptions page shows which input matters most.</p>
      {range === undefined ? null : (
        <Button size="small" onClick={() => onChange(undefined)}>
          Remove range
        </Button>
      )}
    </>
  );
}
