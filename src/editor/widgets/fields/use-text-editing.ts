import {
  type ChangeEvent,
  type CompositionEvent,
  type FocusEvent,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
  useSyncExternalStore,
} from "react";
import { FieldScope, FieldStoreContext, useRevalidation } from "./field-store.ts";

type TextElement = HTMLInputElement | HTMLTextAreaElement;

/** Commits an input value. A handler that validates returns an error message, or null on success. */
export type CommitHandler<Args extends readonly unknown[]> =
  ((...args: Args) => void) | ((...args: Args) => string | null);

interface TextEditingOptions {
  /** Identifies the field within its `FieldScope`. */
  readonly label: string;
  /** The committed value, as text. */
  readonly committedText: string;
  /** Commits the text, given the value before the edit. Returns an error message, or null on success. */
  readonly commit: (text: string, before: string) => string | null;
  /** Normalizes the text on blur, given the value before the edit. Defaults to trimming. */
  readonly normalize?: (text: string, before: string) => string;
  /** The ID of an earlier edit, if this field's changes belong in the same undo step. */
  readonly editId?: string;
  /** If the finished text is rejected, reverts what its keystrokes committed, such as the 500 of "500 to 700". */
  readonly isAtomic?: boolean;
  /** Commits only the finished text, because a half-typed value would have lasting effects. */
  readonly isDeferred?: boolean;
  readonly onLeave?: () => void;
}

interface TextEditing {
  readonly text: string;
  /** The error for rejected text. Undefined while the user is typing. */
  readonly error: string | undefined;
  readonly isEditing: boolean;
  /** Ends the edit without moving focus. The field then shows its committed value or an error. */
  readonly finishEditing: () => void;
  /** Discards the typed text and shows the committed value. */
  readonly resetText: () => void;
  readonly handlers: {
    readonly onFocus: () => void;
    readonly onBlur: (event: FocusEvent<TextElement>) => void;
    readonly onChange: (event: ChangeEvent<TextElement>) => void;
    readonly onCompositionEnd: (event: CompositionEvent<TextElement>) => void;
  };
}

/**
 * The shared editing logic of text fields. Each keystroke commits immediately, except during IME composition, so
 * leaving the field never loses input. Rejected text is stored as a draft with its error.
 */
export function useTextEditing({
  label,
  committedText,
  commit,
  normalize = trimmed,
  editId,
  isAtomic = false,
  isDeferred = false,
  onLeave,
}: TextEditingOptions): TextEditing {
  const fieldStore = useContext(FieldStoreContext);
  const key = `${useContext(FieldScope)}/${label}`;
  const ownId = useId();
  const field = editId ?? ownId;
  const [typedText, setTypedText] = useState<string | null>(null);
  const before = useRef(committedText);
  const rollBack = useRef<() => boolean>(undefined);
  const stored = useSyncExternalStore(fieldStore.subscribe, () => fieldStore.getDraft(key));
  const draft = stored?.over === committedText ? stored : undefined;
  useEffect(() => () => fieldStore.leave(field), [fieldStore, field]);

  function tryCommit(text: string): void {
    const reason = text === committedText ? null : commit(text, before.current);
    if (reason !== null) fieldStore.setDraft(key, { text, over: committedText, reason });
    else if (stored !== undefined) fieldStore.setDraft(key, null);
  }

  function retryDraft(): void {
    if (draft === undefined) return;
    const reason = commit(draft.text, committedText);
    if (reason !== draft.reason) fieldStore.setDraft(key, reason === null ? null : { ...draft, reason });
  }
  useRevalidation(draft !== undefined && typedText === null, retryDraft);

  function finishEditing(): void {
    if (typedText === null) return;
    const normalized = normalize(typedText, before.current);
    if (isDeferred || normalized !== typedText) tryCommit(normalized);
    const rejected = fieldStore.getDraft(key);
    if (rejected && rollBack.current?.()) fieldStore.setDraft(key, { ...rejected, over: before.current });
    setTypedText(null);
  }

  return {
    text: typedText ?? draft?.text ?? committedText,
    error: typedText === null ? draft?.reason : undefined,
    isEditing: typedText !== null,
    finishEditing: typedText === null ? retryDraft : finishEditing,
    resetText() {
      setTypedText(null);
      if (stored !== undefined) fieldStore.setDraft(key, null);
    },
    handlers: {
      onFocus: () => fieldStore.enter(field),
      onBlur(event) {
        // If only the window lost focus, keep the edit open so that the user can resume it.
        if (document.activeElement === event.target) return;
        finishEditing();
        onLeave?.();
        fieldStore.leave(field);
      },
      onChange(event) {
        const { nativeEvent, target } = event;
        if (typedText === null) before.current = committedText;
        if (typedText === null && isAtomic) rollBack.current = fieldStore.checkpoint?.();
        setTypedText(target.value);
        if (!isDeferred && !(nativeEvent instanceof InputEvent && nativeEvent.isComposing)) tryCommit(target.value);
      },
      onCompositionEnd: (event) => {
        if (!isDeferred) tryCommit(event.currentTarget.value);
      },
    },
  };
}

/** Returns a function that discards a field's draft, or null if the field has no draft. */
export function useDiscardDraft(label: string): (() => void) | null {
  const fieldStore = useContext(FieldStoreContext);
  const key = `${useContext(FieldScope)}/${label}`;
  const hasDraft = useSyncExternalStore(fieldStore.subscribe, () => fieldStore.getDraft(key) !== undefined);
  return hasDraft ? () => fieldStore.setDraft(key, null) : null;
}

/** Returns the labels of the fields that contain uncommitted text. */
export function useLabelsWithDrafts(labels: readonly string[]): readonly string[] {
  const fieldStore = useContext(FieldStoreContext);
  const scope = useContext(FieldScope);
  const joined = useSyncExternalStore(fieldStore.subscribe, () =>
    labels.filter((label) => fieldStore.getDraft(`${scope}/${label}`) !== undefined).join("\n"),
  );
  return joined === "" ? [] : joined.split("\n");
}

function trimmed(text: string): string {
  return text.trim();
}
