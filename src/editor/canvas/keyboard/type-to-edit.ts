import { useLayoutEffect } from "react";
import { flushSync } from "react-dom";
import { callAll } from "#src/core/util/listeners.ts";
import type { RegisteredAction } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { openQuickAddSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useActionStore } from "#src/editor/ui-store/use-session.ts";
import { isDialogOpen } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing, matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { applyToolInView } from "../placement/place-node.ts";
import { startEditing } from "../text/start-editing.ts";
import { isCanvasKeyTarget } from "./canvas-keys.ts";
import { singleLetterKeys } from "./canvas-preferences.ts";
import { useInterruptedTyping } from "./use-interrupted-typing.ts";

/** Two letters within this interval count as typing, not as two tool shortcuts. */
const typingIntervalMs = 500;

/** A keystroke that may be either a shortcut or the start of typed text. */
interface FirstKeystroke {
  readonly char: string;
  /**
   * Time of the keystroke. It's reset after the shortcut's result renders, so that slow rendering doesn't make a typed
   * word look like two separate shortcuts.
   */
  atMs: number;
  /** The tool to restore if the keystroke turns out to be text. */
  readonly previousTool: SessionState["tool"];
}

/** A shortcut that waits, in case its keystroke starts a word. */
interface DeferredShortcut {
  readonly run: () => void;
  readonly timer: ReturnType<typeof setTimeout>;
}

const modifierKeys: ReadonlySet<string> = new Set(["Shift", "Control", "Alt", "AltGraph", "Meta", "CapsLock"]);

/** Treats two quick letters or digits as text. It goes to the active tool's new item, the selection, or quick add. */
export function useTypeToEdit(tools: CanvasTools, frame: HTMLElement | null): void {
  // Read actions on demand, because a keystroke can change them, and that must not restart this effect.
  const actionStore = useActionStore();
  useInterruptedTyping(tools, frame);
  useLayoutEffect(() => {
    if (frame === null) return;
    const { session } = tools;
    let first: FirstKeystroke | null = null;
    let deferred: DeferredShortcut | null = null;
    const replayed = new WeakSet<Event>();

    function onKeyDown(event: KeyboardEvent): void {
      if (replayed.has(event) || frame === null) return;
      // A presenter's letter keys must not rename the component that they pointed at.
      if (uiStore(session).get(presentationSlice) !== null) return;
      const before = first;
      first = null;
      const { saveState, tool } = session.getState();
      const isLetter = isLetterKey(event) && isCanvasKeyTarget(event.target, frame) && saveState.state !== "read-only";
      const isTyping = before !== null && event.timeStamp - before.atMs < typingIntervalMs;
      if (!(isLetter && isTyping) && !modifierKeys.has(event.key)) runDeferred();
      if (!isLetter || isDialogOpen()) return;
      if (isTyping || !singleLetterKeys.isOn()) {
        event.preventDefault();
        event.stopImmediatePropagation();
        if (isTyping) revertShortcut(before);
        startTextEntry(tools, (isTyping ? before.char : "") + event.key);
        return;
      }
      const started: FirstKeystroke = { char: event.key, atMs: event.timeStamp, previousTool: tool };
      requestAnimationFrame(() =>
        setTimeout(() => {
          started.atMs = performance.now();
        }),
      );
      first = started;
      if (!shouldDefer(actionStore.getState().actions, event)) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      const { target } = event;
      const replay = new KeyboardEvent("keydown", event);
      replayed.add(replay);
      deferred = { run: () => target?.dispatchEvent(replay), timer: setTimeout(runDeferred, typingIntervalMs) };
    }

    function takeDeferred(): DeferredShortcut | null {
      const taken = deferred;
      clearTimeout(taken?.timer);
      deferred = null;
      return taken;
    }

    /** Also runs before a click or another key, because those can change the selection that the shortcut was for. */
    function runDeferred(): void {
      takeDeferred()?.run();
    }

    function revertShortcut({ previousTool }: FirstKeystroke): void {
      takeDeferred();
      session.setTool(previousTool);
    }

    function onPointerDown(): void {
      first = null;
      runDeferred();
    }

    const subscriptions = [
      listen(window, "keydown", onKeyDown, true),
      listen(window, "pointerdown", onPointerDown, true),
    ];
    return () => callAll(subscriptions);
  }, [tools, frame, actionStore]);
}

/**
 * Returns true for a non-repeating letter or digit in any script, without Ctrl, Alt, or Meta. Shift+digit is always a
 * shortcut, even on layouts that need Shift for digits.
 */
function isLetterKey(event: KeyboardEvent): boolean {
  const isUnmodified = !event.ctrlKey && !event.altKey && !event.metaKey && !event.repeat;
  return isUnmodified && !isComposing(event) && (event.shiftKey ? /^\p{L}$/u : /^[\p{L}\p{N}]$/u).test(event.key);
}

/**
 * Returns true if a shortcut must wait for a possible second letter. This applies to Shift shortcuts and irreversible
 * actions.
 */
function shouldDefer(actions: readonly RegisteredAction[], event: KeyboardEvent): boolean {
  const shortcut = matchShortcut(
    event,
    actions.flatMap(({ shortcuts }) => shortcuts),
  );
  if (shortcut === null) return false;
  return event.shiftKey || actions.find(({ shortcuts }) => shortcuts.includes(shortcut))?.isIrreversible === true;
}

function startTextEntry(tools: CanvasTools, text: string): void {
  const { selectedNodes, selectedEdges, tool } = tools.session.getState();
  const [only, ...others] = [...selectedNodes, ...selectedEdges];
  // Render synchronously so that the next letter goes to the field.
  if (typeof tool !== "string") flushSync(() => applyToolInView(tools));
  else if (only !== undefined && others.length === 0) flushSync(() => startEditing(tools, only));
  else {
    uiStore(tools.session).get(openQuickAddSlice)?.(text);
    return;
  }
  insertText(document.activeElement, text);
}

/** Inserts text as if it were typed, replacing the field's selection. */
function insertText(field: Element | null, text: string): void {
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
  field.setRangeText(text, field.selectionStart ?? 0, field.selectionEnd ?? field.value.length, "end");
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));
}
