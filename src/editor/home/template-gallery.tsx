import { type KeyboardEvent, memo, useRef, useState } from "react";
import { idsOf, minBy, unique } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { maxThroughputByTemplate } from "#src/io/templates/max-throughput.ts";
import { searchTemplates, type Template, templates } from "#src/io/templates/templates.ts";
import styles from "./designs.module.css";
import gallery from "./gallery.module.css";
import { TemplateThumbnail } from "./thumbnail.tsx";

const groups = unique(templates.map(({ group }) => group));

/** Lists templates and lessons by group or search query. Clicking one opens it as a new design. */
export const TemplateGallery = memo(Gallery);

function Gallery({ onChoose }: { readonly onChoose: (template: Template) => void }) {
  const [query, setQuery] = useState("");
  const [selectedGroup, setSelectedGroup] = useState<string | null>(null);
  // The cards share one tab stop: the last focused card, or else the first visible one.
  const [focused, setFocused] = useState<string | null>(null);
  const cards = useRef<HTMLDivElement>(null);
  const isSearching = query.trim() !== "";
  const shown = searchTemplates(query).filter(
    ({ group }) => isSearching || selectedGroup === null || group === selectedGroup,
  );
  const cardIds = idsOf(shown);
  const tabStop = cardIds.find((id) => id === focused) ?? cardIds[0];

  function moveFocus(event: KeyboardEvent): void {
    const next = cards.current === null ? null : findCardForKey(cards.current, event.target, event.key);
    if (next === null) return;
    event.preventDefault();
    next.focus();
  }

  const renderCards = (items: readonly Template[]) => (
    <ul className={styles["grid"]}>
      {items.map((template) => (
        <li key={template.id} className={styles["card"]}>
          <button
            type="button"
            className={styles["open"]}
            data-card
            tabIndex={template.id === tabStop ? 0 : -1}
            onFocus={() => setFocused(template.id)}
            onClick={() => onChoose(template)}
          >
            <TemplateThumbnail template={template} />
            <span className={styles["template"]}>
              <strong>{template.title}</strong>
              <span>{template.summary}</span>
              <MaxThroughput ratePerSecond={maxThroughputByTemplate[template.id]} />
            </span>
          </button>
          <p className={gallery["tags"]}>
            {template.tags.map((tag) => (
              // Tags aren't tab stops, because keyboard users can type a tag in the search field.
              <button
                key={tag}
                type="button"
                tabIndex={-1}
                title={`Show templates tagged “${tag}”`}
                onClick={() => setQuery(tag)}
              >
                {tag}
              </button>
            ))}
          </p>
        </li>
      ))}
    </ul>
  );

  return (
    <div>
      <div className={gallery["bar"]}>
        <SearchField
          label="Search templates"
          placeholder="Search templates"
          value={query}
          onChange={setQuery}
          hintKey="/"
        />
        <fieldset className={gallery["groups"]} disabled={isSearching} aria-label="Template category">
          {[null, ...groups].map((group) => (
            <button
              key={group}
              type="button"
              aria-pressed={!isSearching && selectedGroup === group}
              onClick={() => setSelectedGroup(group)}
            >
              {group ?? "All"}{" "}
              <span>{templates.filter((template) => group === null || template.group === group).length}</span>
            </button>
          ))}
        </fieldset>
      </div>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: The arrow keys move focus between the cards. */}
      <div ref={cards} className={gallery["sections"]} onKeyDown={moveFocus}>
        {isSearching ? (
          <section aria-label="Search results">
            <p className={gallery["count"]} role="status">
              {shown.length === 0 ? "" : `${formatQuantity(shown.length, "template")} matching “${query.trim()}”`}
            </p>
            {shown.length === 0 ? (
              <EmptyState title={`No templates match “${query.trim()}”`}>
                Try a component or a pattern, such as “cache”, “queue”, or “sharding”.
              </EmptyState>
            ) : (
              renderCards(shown)
            )}
          </section>
        ) : (
          groups
            .filter((group) => selectedGroup === null || group === selectedGroup)
            .map((group) => (
              <section key={group} aria-label={group}>
                <h2 className={gallery["title"]}>{group}</h2>
                {renderCards(shown.filter((template) => template.group === group))}
              </section>
            ))
        )}
      </div>
    </div>
  );
}

function MaxThroughput({ ratePerSecond }: { readonly ratePerSecond: number | undefined }) {
  return ratePerSecond === undefined ? null : (
    <span className={styles["throughput"]}>
      Max throughput <b>{formatRateOf(ratePerSecond)}</b>
    </span>
  );
}

/** Returns the card that an arrow key, Home, or End moves focus to. Returns null for other keys and at the edges. */
function findCardForKey(list: HTMLElement, from: EventTarget | null, key: string): HTMLElement | null {
  if (!(from instanceof HTMLElement)) return null;
  const cards = [...list.querySelectorAll<HTMLElement>("[data-card]")];
  const index = cards.indexOf(from);
  if (index === -1) return null;
  switch (key) {
    case "ArrowLeft":
      return cards[index - 1] ?? null;
    case "ArrowRight":
      return cards[index + 1] ?? null;
    case "ArrowUp":
      return findCardInNextRow(cards.slice(0, index).reverse(), cards[index]);
    case "ArrowDown":
      return findCardInNextRow(cards.slice(index + 1), cards[index]);
    case "Home":
      return cards[0] ?? null;
    case "End":
      return cards.at(-1) ?? null;
    default:
      return null;
  }
}

/**
 * Returns the card in the adjacent row that is closest to this card's column. `others` must be ordered nearest first.
 */
function findCardInNextRow(others: readonly HTMLElement[], card: HTMLElement | undefined): HTMLElement | null {
  if (card === undefined) return null;
  const { left, top } = card.getBoundingClientRect();
  const boxes = others.map((other) => ({ other, box: other.getBoundingClientRect() }));
  const row = boxes.find(({ box }) => Math.abs(box.top - top) > 1)?.box.top;
  const inRow = boxes.filter(({ box }) => box.top === row);
  return minBy(inRow, ({ box }) => Math.abs(box.left - left))?.other ?? null;
}
