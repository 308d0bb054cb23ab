import { type KeyboardEvent, useMemo, useRef, useState } from "react";
import { catalog } from "#library/catalog.ts";
import {
  type ComponentChoice,
  type ComponentEntry,
  searchComponents,
} from "#src/core/component-api/component-search.ts";
import type { Category } from "#src/core/component-api/kind.ts";
import { GuideLinks } from "#src/editor/shared/guide-links.tsx";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { componentDragType, pendingComponent, serializeDragData } from "#src/editor/shared/node-creation.ts";
import { useActionStore, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { SearchField } from "#src/editor/widgets/search-field.tsx";
import { commonComponents } from "./common-components.ts";
import styles from "./palette.module.css";
import { paletteGroups } from "./palette-groups.ts";

const groups = paletteGroups(catalog.values());

/**
 * The component palette, which lists common component types first and then all types by category. To add one, the user
 * drags it, clicks it and then the canvas, or presses Enter.
 */
export function ComponentPalette() {
  const session = useSessionCommands();
  const tool = useSession((state) => state.tool);
  const actionStore = useActionStore();
  const [query, setQuery] = useState("");
  const list = useRef<HTMLDivElement>(null);
  const results = useMemo(() => searchComponents(catalog.values(), query), [query]);
  const isSearching = query.trim() !== "";
  const armed = pendingComponent(tool);
  // The list has one tab stop: the last focused entry, or else the first visible one.
  const [focused, setFocused] = useState<string | null>(null);
  const [expanded, setExpanded] = useState<ReadonlySet<Category>>(new Set());
  const shown = (isSearching ? results : commonComponents).map(({ choice }) => keyOf(choice));
  const tabStop = focused !== null && shown.includes(focused) ? focused : shown[0];

  function selectEntry(choice: ComponentChoice, isKeyboard: boolean): void {
    if (armed !== null && isSame(armed, choice) && !isKeyboard) {
      session.setTool("select");
      return;
    }
    session.setTool(
      choice.preset === undefined ? { place: choice.kind } : { place: choice.kind, preset: choice.preset },
    );
    // Keyboard input has no pointer position, so add the component at the center of the viewport.
    if (isKeyboard)
      actionStore
        .getState()
        .actions.find(({ id }) => id === "place-armed")
        ?.run();
  }

  const renderEntries = (entries: readonly ComponentEntry[], layout: "tiles" | "rows" = "rows") => (
    <ul className={styles[layout]}>
      {entries.map((entry) => (
        <li key={keyOf(entry.choice)}>
          <Entry
            entry={entry}
            isArmed={armed !== null && isSame(armed, entry.choice)}
            isTabStop={keyOf(entry.choice) === tabStop}
            onFocus={() => setFocused(keyOf(entry.choice))}
            onSelect={selectEntry}
          />
        </li>
      ))}
    </ul>
  );

  return (
    <div className={styles["palette"]}>
      <div className={styles["search"]}>
        <SearchField
          label="Search components"
          placeholder="Search components"
          value={query}
          onChange={setQuery}
          inputProps={{
            onKeyDown: (event) => {
              if (event.key === "ArrowDown") focusNeighbor(list.current, null, 1, event);
              const [first] = results;
              if (event.key === "Enter" && first !== undefined) {
                event.preventDefault();
                selectEntry(first.choice, true);
              }
            },
          }}
        />
      </div>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: The arrow keys move focus between the buttons. */}
      <div
        ref={list}
        className={styles["list"]}
        onKeyDown={(event) => {
          const step = arrowKeySteps.get(event.key);
          if (step !== undefined) focusNeighbor(list.current, event.target, step, event);
        }}
      >
        {isSearching && results.length === 0 ? (
          <EmptyState title="No matching components">
            Try another term, such as “redis”, “kafka”, or “balancer”.
          </EmptyState>
        ) : null}
        {isSearching ? renderEntries(results) : renderEntries(commonComponents, "tiles")}
        {isSearching ? <GuideLinks pick={({ pagesFor }) => pagesFor(query).map(({ page }) => page)} /> : null}
        {isSearching
          ? null
          : groups.map(({ category, title, entries }) => (
              <section key={category} aria-label={title}>
                <h2 className={styles["heading"]}>
                  <button
                    type="button"
                    className={styles["fold"]}
                    aria-expanded={expanded.has(category)}
                    tabIndex={-1}
                    onClick={() => setExpanded(toggled(expanded, category))}
                  >
                    {title}
                    <span className={styles["count"]}>{entries.length}</span>
                  </button>
                </h2>
                {expanded.has(category) ? renderEntries(entries) : null}
              </section>
            ))}
      </div>
    </div>
  );
}

interface EntryProps {
  readonly entry: ComponentEntry;
  readonly isArmed: boolean;
  readonly isTabStop: boolean;
  readonly onFocus: () => void;
  readonly onSelect: (choice: ComponentChoice, isKeyboard: boolean) => void;
}

function Entry({ entry, isArmed, isTabStop, onFocus, onSelect }: EntryProps) {
  const { choice, title, hint, summary } = entry;
  const Icon = kindIcons.get(choice.kind);
  return (
    <button
      type="button"
      className={classNames(styles["entry"], isArmed && styles["armed"])}
      aria-pressed={isArmed}
      tabIndex={isTabStop ? 0 : -1}
      onFocus={onFocus}
      title={summary}
      draggable
      onDragStart={(event) => {
        event.dataTransfer.setData(componentDragType, serializeDragData(choice));
        event.dataTransfer.effectAllowed = "copy";
        document.documentElement.setAttribute("data-dragging-part", "");
      }}
      onDragEnd={() => document.documentElement.removeAttribute("data-dragging-part")}
      // `detail` is 0 if the click came from a keyboard or a screen reader.
      onClick={(event) => onSelect(choice, event.detail === 0)}
    >
      <span className={styles["icon"]}>{Icon === undefined ? null : <Icon size={18} />}</span>
      <span className={styles["words"]}>
        <span className={styles["title"]}>{title}</span>
        {hint === "" ? null : <span className={styles["hint"]}>{hint}</span>}
      </span>
    </button>
  );
}

const arrowKeySteps: ReadonlyMap<string, 1 | -1> = new Map([
  ["ArrowDown", 1],
  ["ArrowRight", 1],
  ["ArrowUp", -1],
  ["ArrowLeft", -1],
]);

function toggled(expanded: ReadonlySet<Category>, category: Category): ReadonlySet<Category> {
  const after = new Set(expanded);
  if (!after.delete(category)) after.add(category);
  return after;
}

function keyOf(choice: ComponentChoice): string {
  return `${choice.kind} ${choice.preset ?? ""}`;
}

function isSame(first: ComponentChoice, second: ComponentChoice): boolean {
  return first.kind === second.kind && first.preset === second.preset;
}

function focusNeighbor(
  list: HTMLElement | null,
  from: EventTarget | null,
  step: 1 | -1,
  event: KeyboardEvent<HTMLElement>,
): void {
  if (list === null) return;
  const buttons = [...list.querySelectorAll("button")];
  const index = from instanceof HTMLButtonElement ? buttons.indexOf(from) : -1;
  const next = index === -1 ? (buttons.find((button) => button.draggable) ?? buttons[0]) : buttons[index + step];
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}
