import { type KeyboardEvent, type ReactElement, useEffect, useMemo, useRef, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { type ComponentEntry, searchComponents } from "#src/core/component-api/component-search.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { createNode } from "#src/editor/shared/components/node-creation.ts";
import { GuideLinks } from "#src/editor/shared/guide-links.tsx";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import styles from "./component-list.module.css";
import { paletteGroups } from "./palette-groups.ts";
import { useAddAtCenter, useComponentButton } from "./use-component-button.ts";

const groups = paletteGroups(catalog.values());

const arrowKeySteps: ReadonlyMap<string, 1 | -1> = new Map([
  ["ArrowDown", 1],
  ["ArrowRight", 1],
  ["ArrowUp", -1],
  ["ArrowLeft", -1],
]);

interface ComponentListProps {
  readonly onClose: () => void;
  /** Called after a component is dragged onto the canvas. */
  readonly onDrop: () => void;
}

/** Lists all component types by category. Its search also finds products, such as Redis. */
export function ComponentList({ onClose, onDrop }: ComponentListProps): ReactElement {
  const addAtCenter = useAddAtCenter();
  const [query, setQuery] = useState("");
  const root = useRef<HTMLElement>(null);
  const results = useMemo(() => searchComponents(catalog.values(), query), [query]);
  const isSearching = query.trim() !== "";
  // The list has one tab stop, and the arrow keys move within it.
  const tabStop = (isSearching ? results : groups[0]?.entries)?.[0];
  useEffect(() => {
    // On touch screens, the keyboard would cover the list.
    if (!matchMedia("(pointer: coarse)").matches) root.current?.querySelector("input")?.focus();
  }, []);

  function onKeyDown(event: KeyboardEvent): void {
    const isInSearch = event.target instanceof HTMLInputElement;
    const step = arrowKeySteps.get(event.key);
    const [bestMatch] = results;
    if (event.key === "Escape" && (query === "" || !isInSearch)) onClose();
    else if (event.key === "Enter" && isInSearch && bestMatch !== undefined) addAtCenter(bestMatch.choice);
    else if (step !== undefined && (!isInSearch || event.key === "ArrowDown")) {
      const stops = [...(root.current?.querySelectorAll<HTMLElement>("input, [data-entry]") ?? [])];
      stops[stops.indexOf(event.target as HTMLElement) + step]?.focus();
    } else return;
    consumeEvent(event);
  }

  const renderEntries = (entries: readonly ComponentEntry[]) => (
    <ul className={isSearching ? undefined : styles["grid"]}>
      {entries.map((entry) => (
        <li key={`${entry.choice.kind} ${entry.choice.preset ?? entry.choice.product}`}>
          <EntryButton entry={entry} isTabStop={entry === tabStop} onDrop={onDrop} />
        </li>
      ))}
    </ul>
  );

  return (
    <section
      ref={root}
      className={styles["panel"]}
      aria-label="All components"
      onKeyDownCapture={(event) => isComposing(event) || onKeyDown(event)}
    >
      <div className={styles["search"]}>
        <SearchField label="Search components" placeholder="Search components" value={query} onChange={setQuery} />
      </div>
      <div className={styles["list"]}>
        {isSearching ? (
          <>
            {results.length === 0 ? (
              <EmptyState title="No matching components">
                Try another term, such as “redis”, “kafka”, or “balancer”.
              </EmptyState>
            ) : (
              renderEntries(results)
            )}
            <GuideLinks pick={({ pagesFor }) => pagesFor(query).map(({ page }) => page)} />
          </>
        ) : (
          groups.map(({ category, title, entries }) => (
            <div key={category}>
              <h2 className={styles["heading"]}>{title}</h2>
              {renderEntries(entries)}
            </div>
          ))
        )}
      </div>
    </section>
  );
}

interface EntryButtonProps extends Pick<ComponentListProps, "onDrop"> {
  readonly entry: ComponentEntry;
  readonly isTabStop: boolean;
}

function EntryButton({ entry, isTabStop, onDrop }: EntryButtonProps): ReactElement {
  const { choice, title, hint, summary } = entry;
  // A product has the icon that it gets on the canvas.
  const node = useMemo(
    () => ((choice.preset ?? choice.product) ? createNode(emptyDesign(), choice, zeroPoint, null) : undefined),
    [choice],
  );
  return (
    <button
      type="button"
      {...useComponentButton(choice, onDrop)}
      data-entry
      className={styles["entry"]}
      tabIndex={isTabStop ? 0 : -1}
      title={summary}
    >
      <ComponentTile kind={choice.kind} node={node} size={24} variant="soft" />
      <span>
        {title}
        {hint === "" ? null : <span className={styles["hint"]}>{hint}</span>}
      </span>
    </button>
  );
}
