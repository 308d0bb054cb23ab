import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import type { ChoiceRow } from "#src/io/import/import-preview.ts";
import styles from "./preview-lists.module.css";

interface RowProps {
  readonly title?: ReactNode;
  readonly reason: string;
  /** Such as "line 6". */
  readonly location: string | null;
  /** Puts the title and the reason on one line. */
  readonly isCompact?: boolean;
  /** The control that answers the row. */
  readonly children?: ReactNode;
}

export function Row({ title, reason, location, isCompact = false, children }: RowProps) {
  return (
    <li className={classNames(styles["row"], isCompact && styles["compact"])}>
      <div className={styles["subject"]}>
        {title !== undefined && <span className={styles["title"]}>{title}</span>}{" "}
        <span className={styles["reason"]}>
          {location === null ? reason : reason === "" ? location : `${reason.replace(/\.$/, "")} (${location})`}
        </span>
      </div>
      {children}
    </li>
  );
}

interface ToggleProps {
  readonly label: string;
  readonly words: readonly [on: string, off: string];
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function Toggle({ label, words, isOn, onChange }: ToggleProps) {
  const [on, off] = words;
  return (
    <SegmentedControl
      label={label}
      value={isOn ? on : off}
      options={optionsOf(words, String)}
      onChange={(value) => onChange(value === on)}
    />
  );
}

interface ChoiceMenuProps {
  readonly row: ChoiceRow;
  readonly onChange: (option: string) => void;
}

/** A dashed chip while the value is a guess, and a solid one after the user changes it. */
export function ChoiceMenu({ row: { title, options, selected }, onChange }: ChoiceMenuProps) {
  const isGuess = selected === options[0];
  if (options.length < 2) return <span className={classNames(styles["choice"], styles["reason"])}>{selected}</span>;
  return (
    <Menu
      align="end"
      items={options.map((label) => ({
        id: label,
        label,
        checked: label === selected,
        onSelect: () => onChange(label),
      }))}
      trigger={
        <button type="button" className={styles["choice"]} aria-label={`${title}: ${selected}`} data-guess={isGuess}>
          {selected}
          <ChevronDown size={12} />
        </button>
      }
    />
  );
}
