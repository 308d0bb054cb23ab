import { Command } from "cmdk";
import { Ellipsis } from "lucide-react";
import { type KeyboardEvent, type ReactElement, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { renderKindIcon } from "../kind-assets.ts";
import styles from "./node-suggestion-list.module.css";
import { allSuggestions, type NodeSuggestion } from "./node-suggestions.ts";

const showAllKey = "show all";

interface NodeSuggestionListProps {
  /** The list heading, such as "Suggested after Kafka". */
  readonly heading: string;
  readonly find: (query: string) => readonly NodeSuggestion[];
  /** Chooses the types under "All components". By default, they are those that can be called. */
  readonly isListed?: (kind: string) => boolean;
  /** Reports the highlighted suggestion, or null if nothing is highlighted. */
  readonly onHighlight: (choice: NodeSuggestion | null) => void;
  readonly onSelect: (choice: NodeSuggestion) => void;
}

/** A list of components to add. Typing filters it, the arrow keys move the highlight, and Enter selects. */
export function NodeSuggestionList({ heading, find, isListed, onHighlight, onSelect }: NodeSuggestionListProps) {
  const input = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState("");
  const [highlightedKey, setHighlightedKey] = useState("");
  const [showsAll, setShowsAll] = useState(false);
  const choices = showsAll && query === "" ? allSuggestions(isListed) : find(query);
  const isShort = !showsAll && query === "";
  // The best match is highlighted until the user highlights another with the arrow keys or the pointer.
  const current =
    isShort && highlightedKey === showAllKey
      ? null
      : (choices.find(({ key }) => key === highlightedKey) ?? choices[0] ?? null);
  const highlight = useEffectEvent(onHighlight);
  useLayoutEffect(() => input.current?.focus(), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key and title identify a suggestion.
  useLayoutEffect(() => highlight(current), [current?.key, current?.title]);
  useLayoutEffect(() => () => highlight(null), []);
  return (
    <Command
      label={heading}
      loop
      shouldFilter={false}
      value={current?.key ?? highlightedKey}
      onValueChange={setHighlightedKey}
    >
      <Command.Input
        ref={input}
        className={styles["input"]}
        placeholder="Name or product"
        value={query}
        onValueChange={(next) => {
          setQuery(next);
          setHighlightedKey("");
        }}
        onKeyDown={(event: KeyboardEvent) => {
          // During IME composition, Enter confirms the text and must not select an item.
          if (isComposing(event)) event.stopPropagation();
        }}
      />
      <Command.List className={styles["list"]} label={heading}>
        <Command.Group heading={isShort ? heading : undefined}>
          {choices.map((choice) => renderItem(choice, onSelect))}
          {isShort ? (
            <Command.Item value={showAllKey} className={styles["item"]} onSelect={() => setShowsAll(true)}>
              <span className={styles["icon"]}>
                <Ellipsis size={16} />
              </span>
              <span className={styles["title"]}>All components</span>
            </Command.Item>
          ) : null}
        </Command.Group>
      </Command.List>
    </Command>
  );
}

function renderItem(choice: NodeSuggestion, onSelect: (choice: NodeSuggestion) => void): ReactElement {
  return (
    <Command.Item key={choice.key} value={choice.key} className={styles["item"]} onSelect={() => onSelect(choice)}>
      <span className={styles["icon"]}>{renderKindIcon(choice.kind)}</span>
      <span className={styles["title"]}>{isolateRtl(choice.title)}</span>
      {choice.hint === "" ? null : <span className={styles["hint"]}>{isolateRtl(choice.hint)}</span>}
    </Command.Item>
  );
}
