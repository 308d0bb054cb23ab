import { ComponentTile } from "#src/editor/shared/component-tile.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import styles from "./quick-add.module.css";
import type { Suggestions } from "./suggestions.ts";

interface SuggestionListProps {
  readonly choices: Suggestions["choices"];
  readonly onSelect: (choice: Suggestions["choices"][number]) => void;
}

/**
 * Lists completions above the quick add field. Tab accepts the first one, and a click accepts any. Focus stays in the
 * field.
 */
export function SuggestionList({ choices, onSelect }: SuggestionListProps) {
  return (
    <ul className={styles["suggestions"]} aria-label="Suggestions">
      {choices.map((choice, index) => (
        <li key={choice.key}>
          <button
            type="button"
            className={styles["suggestion"]}
            tabIndex={-1}
            onPointerDown={(event) => event.preventDefault()}
            onClick={() => onSelect(choice)}
          >
            <ComponentTile kind={choice.kind} size={20} variant="soft" />
            <span className={styles["title"]}>{isolateRtl(choice.title)}</span>
            <span className={styles["hint"]}>{isolateRtl(choice.hint)}</span>
            {index === 0 ? <Kbd keys="Tab" /> : null}
          </button>
        </li>
      ))}
    </ul>
  );
}
