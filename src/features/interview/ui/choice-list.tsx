import { type ReactNode, useState } from "react";
import { formatCount } from "#src/core/util/format.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import styles from "./drill.module.css";

interface Choice {
  readonly key: string;
  readonly name: string;
}

interface ChoiceListProps {
  readonly label: string;
  readonly choices: readonly Choice[];
  /** Returns an item's detail text and badge. Called only for rendered items. */
  readonly describe: (key: string) => { readonly detail: string; readonly badge: ReactNode };
  readonly selectedKey: string | null;
  readonly onSelect: (key: string) => void;
}

/** Longer lists get a search field. Items beyond `maxShown` can be reached only by searching. */
const searchThreshold = 12;
const maxShown = 200;

/** A searchable list for selecting one item. */
export function ChoiceList({ label, choices, describe, selectedKey, onSelect }: ChoiceListProps) {
  const [search, setSearch] = useState("");
  const query = search.trim().toLowerCase();
  const matches = choices.filter(({ name }) => name.toLowerCase().includes(query));
  return (
    <nav className={styles["choices"]} aria-label={label}>
      {choices.length > searchThreshold ? (
        <SearchField label="Search components" placeholder="Search components" value={search} onChange={setSearch} />
      ) : null}
      <ul>
        {matches.slice(0, maxShown).map(({ key, name }) => {
          const { detail, badge } = describe(key);
          return (
            <li key={key}>
              <button
                type="button"
                aria-current={key === selectedKey ? "true" : undefined}
                onClick={() => onSelect(key)}
              >
                <span>
                  <b>{name}</b>
                  <span className={styles["detail"]}>{detail}</span>
                </span>
                {badge}
              </button>
            </li>
          );
        })}
      </ul>
      {matches.length === 0 ? <p className={styles["note"]}>No matching components.</p> : null}
      {matches.length > maxShown ? (
        <p className={styles["note"]}>{formatCount(matches.length - maxShown)} more. Search to find them.</p>
      ) : null}
    </nav>
  );
}
