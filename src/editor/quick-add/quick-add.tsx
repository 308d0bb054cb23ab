import {
  type ClipboardEvent,
  type KeyboardEvent,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import { kindDirectory } from "#library/catalog.ts";
import { recordName } from "#src/core/design/names.ts";
import { joinNonEmpty, lookUpAll, unique } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { typingEndsSlice } from "#src/editor/shared/refit-diagram.ts";
import type { Completion } from "#src/editor/shared/text-syntax/complete-at.ts";
import { setPreview } from "#src/editor/ui-store/canvas-slices.ts";
import { openQuickAddSlice, placementAreaSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore, usePublish } from "#src/editor/ui-store/ui-store.ts";
import {
  useAction,
  useDiagram,
  useIsReadOnly,
  useRegisteredActions,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { consumeEvent, hasShortcutModifier } from "#src/editor/widgets/dom-events.ts";
import { useDraftText } from "#src/editor/widgets/fields/field-store.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { cleanInput } from "#src/io/clean-input.ts";
import { checkTextSize } from "#src/io/text-syntax/check-text-size.ts";
import { endsInJourneyBlock } from "#src/io/text-syntax/parse-journey-header.ts";
import { quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import { formatTextError, type ProposalBlock, type TextRange } from "#src/io/text-syntax/parsed-text.ts";
import { findProposalBlocks, withoutProposalBlocks } from "#src/io/text-syntax/proposals/find-blocks.ts";
import { upsertWithWording } from "#src/io/with-wording.ts";
import { pasteIntoPane } from "./paste-into-pane.ts";
import styles from "./quick-add.module.css";
import { QuickAddFooter } from "./quick-add-footer.tsx";
import { previewQuickAdd } from "./quick-add-preview.ts";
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
  const design = useDiagram();
  const hasTextPane = useAction("toggle-text") !== null;
  const selected = useSession((state) => state.selectedNodes);
  // Memoized so that the start position on an empty canvas stays fixed while the viewport follows the preview.
  // biome-ignore lint/correctness/useExhaustiveDependencies: The area is recomputed for each new entry.
  const area = useMemo(() => uiStore(session).get(placementAreaSlice)?.(), [session, isOpen, design]);
  const parse = useTextParser(draft);
  const preview = useMemo(() => {
    const start = selected.size > 0 ? selected : lastAdded.current;
    return isOpen && parse !== null ? previewQuickAdd(draft, design, start, area, parse) : null;
  }, [isOpen, draft, design, selected, area, parse]);
  const [aids, setAids] = useState<typeof import("./typing-aids.tsx")>();
  useEffect(() => {
    if (isOpen) void import("./typing-aids.tsx").then(setAids);
  }, [isOpen]);
  const isAided = aids !== undefined && preview !== null && text === draft;
  const suggestions = useMemo(
    () => (isAided ? aids.suggestAt(draft, caret, design) : []),
    [isAided, aids, draft, caret, design],
  );
  const [first] = suggestions;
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
    const { proposals } = preview.parsed;
    if ((isEmpty && proposals === undefined) || error !== null) return;
    const command = upsertWithWording(withoutProposalBlocks(draft));
    const args = { records: drawn, kinds: kindDirectory };
    if (!isEmpty && !session.runOrNotify(undoLabel, () => command(preview.base, args), null)) return;
    const last = mentions.at(-1)?.node;
    lastAdded.current = new Set(last === undefined ? [] : [last]);
    history.add(text);
    setValue("");
    if (proposals !== undefined) void submitProposals(proposals);
  }

  /** Blocks that can't be applied return to the field, to be corrected. */
  async function submitProposals(blocks: readonly ProposalBlock[]): Promise<void> {
    if (await session.addProposalsFromText(blocks)) return;
    setValue(joinNonEmpty([...blocks.map(({ source }) => source), field.current?.value], "\n"));
  }

  /** Replaces a range of the text and moves the caret to the end of the replacement. */
  function replaceRange(value: string, { from, to }: TextRange): void {
    setValue(text.slice(0, from) + value + text.slice(to), from + value.length);
    field.current?.focus();
  }

  function complete({ insertText, at, selected }: Completion): void {
    replaceRange(insertText, at);
    field.current?.setSelectionRange(at.from + selected.from, at.from + selected.to);
  }

  function onPaste(event: ClipboardEvent<HTMLTextAreaElement>): void {
    const raw = event.clipboardData.getData("text/plain");
    const pasted = cleanInput(raw);
    const tooLarge = checkTextSize(pasted);
    if (tooLarge !== null) {
      event.preventDefault();
      session.notify("problem", `Can't paste: ${formatTextError(tooLarge)}`);
      return;
    }
    // Lines that are pasted into a draft continue it.
    if (text === "" && hasTextPane && pasteIntoPane(session, pasted, area)) {
      event.preventDefault();
    } else if (pasted !== raw) {
      event.preventDefault();
      const { selectionStart: from, selectionEnd: to } = event.currentTarget;
      replaceRange(pasted.replace(/\r\n?/g, "\n"), { from, to });
    }
  }

  function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
    if (isComposing(event)) return;
    const { selectionStart, selectionEnd } = event.currentTarget;
    const isPlain = !event.shiftKey && !hasShortcutModifier(event);
    const handleKey = (): boolean => {
      if (event.key === "Escape") {
        event.currentTarget.blur();
        const ui = uiStore(session);
        if (lastAdded.current.size > 0) ui.set(typingEndsSlice, ui.get(typingEndsSlice) + 1);
        return true;
      }
      if (!isPlain) return false;
      if (event.key === "Enter") {
        if (endsInJourneyBlock(text) || findProposalBlocks(text).at(-1)?.isOpen) return false;
        submit();
        return true;
      }
      if (event.key === "Tab" && first !== undefined) {
        complete(first);
        return true;
      }
      const isUp = event.key === "ArrowUp" && !text.slice(0, selectionStart).includes("\n");
      const isDown = event.key === "ArrowDown" && !text.slice(selectionEnd).includes("\n");
      const entry = isUp || isDown ? history.step(isUp ? 1 : -1, text) : null;
      if (entry !== null) setValue(entry);
      return entry !== null;
    };
    if (!handleKey()) return;
    consumeEvent(event);
  }

  // Align the suggestion list with the word that it completes.
  useLayoutEffect(() => {
    if (first === undefined || highlights.current === null || panel.current === null) return;
    const left = charLeftEdge(highlights.current, first.at.from) - panel.current.getBoundingClientRect().left;
    panel.current.style.setProperty("--word", `${Math.round(left)}px`);
  }, [first]);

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
        {aids && first && <aids.SuggestionList choices={suggestions} onSelect={complete} />}
        <div className={styles["row"]}>
          <span className={styles["slash"]} aria-hidden="true">
            /
          </span>
          <div className={styles["words"]}>
            <div ref={highlights} className={styles["marks"]} aria-hidden="true" translate="no">
              {isAided ? <aids.HighlightedText text={text} preview={preview} /> : text}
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
              onSelect={({ currentTarget }) => setCaret(currentTarget.selectionEnd)}
              onKeyDown={onKeyDown}
              onPaste={onPaste}
            />
          </div>
        </div>
        {isOpen ? (
          <QuickAddFooter plan={preview?.plan ?? null} canComplete={first !== undefined} onApplyFix={replaceRange} />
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
          const names = lookUpAll(design.nodes, [...selectedNodes]).map((node) => quotedIfNeeded(recordName(node)));
          latest.current(`${names.join(", ")} -> `);
        },
      },
    ],
    [store],
  );
  useRegisteredActions(actions);
}
