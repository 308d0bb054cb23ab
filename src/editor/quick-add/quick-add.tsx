import { type KeyboardEvent, useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { unique } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { inSelectedJourney, offerToUseNewEdge } from "#src/editor/shared/journeys/journey-actions.ts";
import { typingEndsSlice } from "#src/editor/shared/refit-diagram.ts";
import { setPreview } from "#src/editor/ui-store/canvas-slices.ts";
import { openQuickAddSlice, placementAreaSlice } from "#src/editor/ui-store/handler-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, usePublish, useUi } from "#src/editor/ui-store/ui-store.ts";
import {
  useDesign,
  useIsReadOnly,
  useRegisteredActions,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useDraftText } from "#src/editor/widgets/fields/field-store.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { endsInJourneyBlock } from "#src/io/text-syntax/parse-journey-header.ts";
import { quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import type { TextRange } from "#src/io/text-syntax/parsed-text.ts";
import { formatTextError } from "#src/io/text-syntax/plan-text.ts";
import styles from "./quick-add.module.css";
import { QuickAddFooter } from "./quick-add-footer.tsx";
import { previewQuickAdd } from "./quick-add-preview.ts";
import { type Suggestions, suggestionsAt } from "./suggestions.ts";
import { splitHighlights } from "./text-highlights.ts";
import { useQuickAddHistory } from "./use-quick-add-history.ts";
import { useTextParser } from "./use-text-parser.ts";

/**
 * The quick add field, which turns typed text into components. It fills its container and expands over adjacent
 * controls when open.
 */
export function QuickAdd() {
  return useIsReadOnly() ? null : <QuickAddInput />;
}

function QuickAddInput() {
  const session = useSessionCommands();
  const field = useRef<HTMLTextAreaElement>(null);
  const panel = useRef<HTMLFieldSetElement>(null);
  const highlights = useRef<HTMLDivElement>(null);
  const [draft, persistDraft] = useDraftText("quick line");
  /** The field's text, including unfinished input method (IME) text, which isn't saved or previewed. */
  const [text, setText] = useState(draft);
  const [caret, setCaret] = useState(text.length);
  const [isOpen, setIsOpen] = useState(false);
  const history = useQuickAddHistory();
  /** The last component added. If nothing is selected, text that starts with an arrow connects from it. */
  const lastAdded = useRef<ReadonlySet<string>>(new Set());
  const design = useDesign();
  const selected = useSession((state) => state.selectedNodes);
  // Memoized so that the start position on an empty canvas stays fixed while the viewport follows the preview.
  // biome-ignore lint/correctness/useExhaustiveDependencies: The area is recomputed for each new entry.
  const area = useMemo(() => uiStore(session).get(placementAreaSlice)?.(), [session, isOpen, design]);
  const parse = useTextParser(draft);
  const journeyId = useUi(selectedJourneySlice);
  const preview = useMemo(() => {
    const start = selected.size > 0 ? selected : lastAdded.current;
    return isOpen && parse !== null ? previewQuickAdd(draft, design, start, area, parse, journeyId) : null;
  }, [isOpen, draft, design, selected, area, parse, journeyId]);
  const suggestions = useMemo(
    () => (preview === null || text !== draft ? null : suggestionsAt(draft, caret, preview.after, preview.plan)),
    [preview, text, draft, caret],
  );
  useEffect(() => {
    const reused = preview?.plan.mentions.flatMap(({ node, isNew }) => (isNew ? [] : [node]));
    setPreview(session, preview?.after ?? null, unique(reused ?? []));
    return () => setPreview(session, null);
  }, [session, preview]);

  const setValue = useCallback(
    (value: string, at = value.length) => {
      setText(value);
      persistDraft(value === "" ? null : value);
      setCaret(at);
      // Update the DOM immediately so that the next keystroke lands at the new caret position.
      if (field.current !== null) {
        field.current.value = value;
        field.current.setSelectionRange(at, at);
      }
    },
    [persistDraft],
  );
  const open = useCallback(
    (value: string | null) => {
      flushSync(() => {
        setIsOpen(true);
        if (value !== null) history.add(text);
        setValue(value ?? text);
      });
      field.current?.focus();
    },
    [history, text, setValue],
  );
  usePublish(openQuickAddSlice, open);
  useQuickAddActions(open);

  function submit(): void {
    if (preview === null) return;
    const { drawn, undoLabel, mentions, error, isEmpty } = preview.plan;
    if (error !== null) session.notify("problem", formatTextError(error));
    if (isEmpty || error !== null) return;
    const before = session.store.getState().design;
    const command = inSelectedJourney(session, upsertRecords, true);
    if (!session.runOrNotify(undoLabel, command, { records: drawn, kinds: kindDirectory })) return;
    offerToUseNewEdge(session, before);
    const last = mentions.at(-1)?.node;
    lastAdded.current = new Set(last === undefined ? [] : [last]);
    history.add(text);
    setValue("");
  }

  /** Replaces a range of the text and moves the caret to the end of the replacement. */
  function replaceRange(value: string, { from, to }: TextRange): void {
    setValue(text.slice(0, from) + value + text.slice(to), from + value.length);
    field.current?.focus();
  }

  function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
    if (isComposing(event)) return;
    const { selectionStart, selectionEnd } = event.currentTarget;
    const isPlain = !event.shiftKey && !event.ctrlKey && !event.metaKey && !event.altKey;
    const handleKey = (): boolean => {
      if (event.key === "Escape") {
        event.currentTarget.blur();
        const ui = uiStore(session);
        if (lastAdded.current.size > 0) ui.set(typingEndsSlice, ui.get(typingEndsSlice) + 1);
        return true;
      }
      if (!isPlain) return false;
      if (event.key === "Enter") {
        if (endsInJourneyBlock(text)) return false;
        submit();
        return true;
      }
      const [first] = suggestions?.choices ?? [];
      if (event.key === "Tab" && first !== undefined && suggestions !== null) {
        replaceRange(first.insertText, suggestions.at);
        return true;
      }
      const isUp = event.key === "ArrowUp" && !text.slice(0, selectionStart).includes("\n");
      const isDown = event.key === "ArrowDown" && !text.slice(selectionEnd).includes("\n");
      const entry = isUp || isDown ? history.step(isUp ? 1 : -1, text) : null;
      if (entry !== null) setValue(entry);
      return entry !== null;
    };
    if (!handleKey()) return;
    event.preventDefault();
    event.stopPropagation();
  }

  // Align the suggestion list with the word that it completes.
  useLayoutEffect(() => {
    if (suggestions === null || highlights.current === null || panel.current === null) return;
    const left = charLeftEdge(highlights.current, suggestions.at.from) - panel.current.getBoundingClientRect().left;
    panel.current.style.setProperty("--word", `${Math.round(left)}px`);
  }, [suggestions]);

  return (
    <div className={styles["place"]}>
      <fieldset
        ref={panel}
        aria-label="Quick add"
        className={classNames(styles["panel"], isOpen && styles["open"])}
        data-line={isOpen ? "open" : undefined}
        data-over-drawing
        onFocus={() => setIsOpen(true)}
        onBlur={({ relatedTarget }) => {
          // Stay open if the window lost focus or if focus moved to a quick add button.
          const isInside = relatedTarget instanceof Node && panel.current?.contains(relatedTarget) === true;
          if (!isInside && document.activeElement !== field.current) setIsOpen(false);
        }}
      >
        {suggestions === null ? null : (
          <SuggestionList
            choices={suggestions.choices}
            onSelect={(choice) => replaceRange(choice.insertText, suggestions.at)}
          />
        )}
        <div className={styles["row"]}>
          <span className={styles["slash"]} aria-hidden="true">
            /
          </span>
          <div className={styles["words"]}>
            <div ref={highlights} className={styles["marks"]} aria-hidden="true" translate="no">
              {preview === null
                ? text
                : splitHighlights(text, text === draft ? preview.plan : { mentions: [], warnings: [] }).map(
                    (highlight) => (
                      <span
                        key={highlight.from}
                        className={classNames(
                          highlight.isKnown && styles["known"],
                          highlight.hasWarning && styles["remarked"],
                        )}
                      >
                        {highlight.text}
                      </span>
                    ),
                  )}
              {/* A zero-width space gives an empty line its height. */}
              {"\u200b"}
            </div>
            {text === "" ? (
              <span className={styles["placeholder"]} aria-hidden="true">
                <span className={styles["long"]}>
                  Type to add: users 1k/s -&gt; lb -&gt; api x4 -&gt; redis, postgres
                </span>
                <span className={styles["short"]}>Type to add</span>
              </span>
            ) : null}
            <textarea
              ref={field}
              className={styles["field"]}
              aria-label="Quick add"
              aria-keyshortcuts="/"
              rows={1}
              value={text}
              spellCheck={false}
              autoComplete="off"
              autoCapitalize="off"
              onChange={({ target, nativeEvent }) => {
                const isImeActive = nativeEvent instanceof InputEvent && nativeEvent.isComposing;
                setText(target.value);
                setCaret(target.selectionStart);
                if (!isImeActive) persistDraft(target.value === "" ? null : target.value);
              }}
              onCompositionEnd={({ currentTarget }) => persistDraft(currentTarget.value)}
              onSelect={({ currentTarget }) => setCaret(currentTarget.selectionStart)}
              onKeyDown={onKeyDown}
            />
          </div>
        </div>
        {isOpen ? (
          <QuickAddFooter plan={preview?.plan ?? null} canComplete={suggestions !== null} onApplyFix={replaceRange} />
        ) : null}
      </fieldset>
    </div>
  );
}

/** Returns the left edge of a character in an element's text, in client pixels. */
function charLeftEdge(element: HTMLElement, charIndex: number): number {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  let offset = 0;
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const { length } = text.textContent ?? "";
    if (charIndex <= offset + length) {
      const range = document.createRange();
      range.setStart(text, charIndex - offset);
      return range.getBoundingClientRect().left;
    }
    offset += length;
  }
  return element.getBoundingClientRect().left;
}

interface SuggestionListProps {
  readonly choices: Suggestions["choices"];
  readonly onSelect: (choice: Suggestions["choices"][number]) => void;
}

/**
 * Lists completions above the quick add field. Tab accepts the first one, and a click accepts any. Focus stays in the
 * field.
 */
function SuggestionList({ choices, onSelect }: SuggestionListProps) {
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

/**
 * Registers the actions that open quick add, either with the saved draft or with the selected components as callers.
 */
function useQuickAddActions(open: (text: string | null) => void): void {
  const { store } = useSessionCommands();
  const latest = useRef(open);
  latest.current = open;
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "quick-line",
        name: "Quick add",
        group: "tools",
        shortcuts: ["/"],
        browserShortcuts: ["two letters"],
        keywords: ["quick line", "write", "sketch", "text"],
        run: () => latest.current(null),
      },
      {
        id: "quick-line-from-selection",
        name: "Quick add from selection",
        group: "tools",
        shortcuts: ["-"],
        keywords: ["connect", "quick line", "arrow"],
        disabledReason: ({ design, selectedNodes }) =>
          [...selectedNodes].some((id) => design.nodes.has(id)) ? null : "Select a component first.",
        run: () => {
          const { design, selectedNodes } = store.getState();
          const names = [...selectedNodes].flatMap((id) => {
            const node = design.nodes.get(id);
            return node === undefined ? [] : [quotedIfNeeded(node.name ?? id)];
          });
          latest.current(`${names.join(", ")} -> `);
        },
      },
    ],
    [store],
  );
  useRegisteredActions(actions);
}
