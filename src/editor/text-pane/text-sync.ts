import { ChangeSet, type EditorState, Transaction, type TransactionSpec } from "@codemirror/state";
import { withDiagramLayout } from "#src/analysis/appearance/views/view-diagram.ts";
import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { definedFields, idsOf } from "#src/core/util/collections.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { proposalState, storeOpenDesign } from "#src/editor/session/proposal-state.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { typedNodesSlice } from "#src/editor/shared/refit-diagram.ts";
import { placementAreaSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { splitText } from "#src/io/live-text/proposals/split-text.ts";
import type { TextEditOptions, TextView } from "#src/io/live-text/text-view.ts";
import { rebase } from "./run-base.ts";
import { splitReplacedLines } from "./split-replaced-lines.ts";
import { textChanges } from "./text-changes.ts";
import { createTextDraft } from "./text-draft.ts";
import { mapTextView, setTextView } from "./text-view-field.ts";

interface TextSyncOptions {
  readonly session: Session;
  readonly engine: TextEngine;
  /** Starts empty, and passes each of its transactions to `track`. */
  readonly editor: { readonly state: EditorState; readonly composing: boolean; dispatch(spec: TransactionSpec): void };
}

/** Each promise resolves when the text and the design agree, or an input method is composing. */
export interface TextSync extends Record<"flush" | "endRun" | "undo" | "redo" | "close", () => Promise<void>> {
  track(transaction: Transaction): void;
}

/** Edits that the design doesn't have yet. A run is consecutive typing on one line, and makes one undo step. */
interface Batch {
  readonly runId: number;
  changes: ChangeSet;
  readonly isPaste?: boolean;
  isSent?: true;
}

/** Every batch of a run edits the same `base`, so that a half-typed name leaves no trace. */
interface Run {
  readonly id: number;
  readonly base: Design;
  readonly options: TextEditOptions;
  /** Reverts the other occurrences of a renamed component in the settled text, which leaves only the user's edits. */
  revert: ChangeSet;
}

/** Longer than the gap between most keystrokes, because each update renders the canvas and starts an analysis. */
const debounceMs = 300;
let runCount = 0;

/**
 * Keeps an editor's text and the session's open design in step, in both directions. If another proposal opens, the
 * remaining typing still goes to this one.
 */
export function createTextSync({ session, engine, editor }: TextSyncOptions): TextSync {
  const { getState } = session.store;
  const { proposalId } = getState();
  const isOpen = (): boolean => getState().proposalId === proposalId;
  const isDeleted = (): boolean => proposalId !== null && !getState().stored.proposals.has(proposalId);
  let { design } = getState();
  /** The design whose text is `stored`. */
  let shown: Design | null = null;
  let stored = "";
  /** `stored`, plus the invalid lines that weren't applied. The batches lead from here to the editor's text. */
  let settled = editor.state.doc;
  const batches: Batch[] = [];
  let run: Run | null = null;
  /** An offset in the line that's being typed. */
  let typingAt: number | null = null;
  let typingRunId = 0;
  let isApplying = false;
  let isUndoing = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let work = Promise.resolve();

  const draft = createTextDraft(session, proposalId);
  let isClosing = false;

  const stopFollowing = session.onChange((storedChange, source, isUndo) => {
    const before = design;
    if (isDeleted()) return;
    design = (isOpen() ? getState() : proposalState(getState().stored, proposalId)).design;
    const change = proposalId === null ? storedChange : diffDesigns(before, design);
    if (isApplying) {
      const placed = change.nodes?.records.filter((node) => !sameJson(node.before?.position, node.after?.position));
      if (placed && isOpen()) uiStore(session).set(typedNodesSlice, idsOf(placed));
      return;
    }
    const base = run && source === "remote" && !change.proposals ? rebase(run.base, before, change) : null;
    run = run && base && { ...run, base };
    isUndoing ||= isUndo;
    void flush();
  });

  // After a takeover, the other tab's last save can arrive late.
  const stopAwaitingDraft = session.store.subscribe(({ drafts }, before) => {
    if (drafts !== before.drafts && draft.isWaiting()) void flush();
  });

  const stopWatchingLock = session.onLosingLock(() => {
    if (shown !== null) saveDraft();
    // The other tab continues from the draft, so this one goes back to the design's text.
    batches.length = 0;
    settled = editor.state.doc;
    revertInvalidLines();
    void flush();
  });

  function revertInvalidLines(): void {
    shown = null;
    run = null;
    isUndoing = true;
  }

  function schedule(): void {
    clearTimeout(timer);
    timer = setTimeout(flush, debounceMs);
  }

  function flush(): Promise<void> {
    clearTimeout(timer);
    // Later typing waits for its own pause.
    const last = batches.at(-1);
    work = work
      .then(() => settle(last))
      .catch((error: unknown) => session.notify("problem", `Couldn't update the text: ${errorMessageOf(error)}`));
    return work;
  }

  async function settle(last: Batch | undefined): Promise<void> {
    while (!editor.composing) {
      if (isDeleted()) return draft.save("", "");
      const [first] = batches;
      if (shown !== design) await showDesign(design);
      else if (first && last && batches.includes(last)) await applyBatch(first);
      else if (!draft.isWaiting()) return saveDraft();
      else return restoreDraft();
    }
    schedule();
  }

  /** Changes the settled text, underneath the batches. */
  function patch(edit: ChangeSet, view: TextView, movesCursor = false): void {
    settled = edit.apply(settled);
    let changes = edit;
    let marks = mapTextView(view, textChanges(view.text, settled.toString()));
    for (const batch of batches) {
      [batch.changes, changes] = [batch.changes.map(changes, true), changes.map(batch.changes)];
      marks = mapTextView(marks, batch.changes);
    }
    const cursor = movesCursor && !changes.empty && { selection: { anchor: endOf(changes) }, scrollIntoView: true };
    editor.dispatch({ changes, effects: setTextView.of(marks), annotations: Transaction.remote.of(true), ...cursor });
  }

  async function showDesign(next: Design): Promise<void> {
    const view = await engine.showText(next);
    const old = isUndoing ? settled.toString() : stored;
    const invalidLines = textChanges(old, settled.toString());
    const edit = textChanges(old, view.text).map(invalidLines);
    const options = { shownText: view.text, isProposal: proposalId !== null };
    const marks = invalidLines.empty
      ? view
      : (await engine.editText(next, edit.apply(settled).toString(), options)).view;
    if (editor.composing || next !== design) return;
    shown = next;
    stored = view.text;
    if (run !== null) run.revert = run.revert.map(edit);
    patch(edit, marks, isUndoing);
    isUndoing = false;
  }

  function runOf({ runId: id, changes }: Batch): Run {
    // An occurrence that followed a rename can't be reverted once the user edits it.
    run?.revert.iterChangedRanges((from, to) => {
      // A view's new line can start at the caret, and typing there doesn't edit it.
      const start = settled.sliceString(from, to).startsWith("\n") ? from + 1 : from;
      if (changes.touchesRange(start, to)) run = null;
    });
    if (run?.id === id) return run;
    const textOptions = { shownText: stored, isProposal: proposalId !== null };
    const revert = ChangeSet.empty(settled.length);
    if (!isOpen()) return { id, base: design, options: textOptions, revert };
    const { design: base, diagram } = getState();
    const openView = diagram.shown && withDiagramLayout(design, diagram.shown.view, diagram);
    // The canvas is only narrow while the pane is open, so its shape mustn't decide the layout.
    const area = openView ? {} : definedFields({ center: uiStore(session).get(placementAreaSlice)?.().center });
    return { id, base, options: { ...textOptions, area, openView, ...session.getTextHistory() }, revert };
  }

  async function applyBatch(batch: Batch): Promise<void> {
    batch.isSent = true;
    const current = runOf(batch);
    const text = batch.changes.apply(settled);
    const typed = current.revert.map(batch.changes).apply(text).toString();
    const { design: edited, view } = await engine.editText(current.base, typed, current.options);
    const lines = (edited.text?.lines ?? []).join("\n");
    const visibleLines = proposalId === null ? lines : splitText(lines).rest;
    // If nothing could be applied, the design still has its old lines, which might be outdated.
    const wording = sameJson(edited.text, current.base.text) ? (await engine.showText(edited)).text : visibleLines;
    if (editor.composing || shown !== design || isDeleted()) return;
    isApplying = true;
    const wasEmpty = canvasItemCount(design) === 0;
    const operationId = `text ${current.id}`;
    const rejection = isOpen()
      ? session.applyDesign("Edit text", edited, operationId)
      : session.runOnStored("Edit text", storeOpenDesign, { design: edited, proposalId });
    isApplying = false;
    if (batch.isPaste && wasEmpty && isOpen()) void session.layOutPaste(operationId, defaultLayoutTarget);
    if (rejection === null) stored = wording;
    else session.notify("problem", rejection);
    run = { ...current, revert: textChanges(view.text, typed) };
    shown = design;
    batches.shift();
    settled = text;
    patch(textChanges(text.toString(), view.text), view);
    // An outdated draft would add this typing a second time.
    if (draft.exists()) saveDraft();
  }

  function saveDraft(): void {
    draft.save(editor.state.doc.toString(), stored);
  }

  function restoreDraft(): void {
    if (isClosing || editor.state.readOnly) return;
    const restored = textChanges(settled.toString(), draft.take(stored));
    const changes = batches.reduce((rest, batch) => rest.map(batch.changes), restored);
    editor.dispatch({ changes });
    saveDraft();
    void flush();
  }

  function track(transaction: Transaction): void {
    const { changes, newDoc, startState } = transaction;
    if (changes.empty) return;
    if (transaction.annotation(Transaction.remote)) {
      typingAt &&= changes.mapPos(typingAt);
      return;
    }
    const isPaste = transaction.isUserEvent("input.paste");
    const replaced = splitReplacedLines(transaction);
    if (replaced !== null) {
      batches.push({ runId: ++runCount, changes: replaced.deletion });
      typingRunId = ++runCount;
      batches.push({ runId: typingRunId, changes: replaced.insertion, isPaste });
      typingAt = endOf(changes);
      schedule();
      return;
    }
    const addedLines = newDoc.lines - startState.doc.lines;
    const line = typingAt === null ? null : startState.doc.lineAt(typingAt);
    const isTyping = addedLines >= 0 && !isPaste;
    if (!(isTyping && line && changes.touchesRange(line.from, line.to))) typingRunId = ++runCount;
    const last = batches.at(-1);
    if (last?.runId === typingRunId && !last.isSent) last.changes = last.changes.compose(changes);
    else batches.push({ runId: typingRunId, changes, isPaste });
    // Clearing a line deletes its items. The next name typed there must not inherit their IDs and details.
    const isCleared = newDoc.length < startState.doc.length && newDoc.lineAt(endOf(changes)).text.trim() === "";
    typingAt = isCleared ? null : endOf(changes);
    if (addedLines === 0 || transaction.isUserEvent("input.type")) schedule();
    else void endRun();
  }

  function endRun(): Promise<void> {
    typingAt = null;
    // The page or the design might close before the engine responds.
    if (batches.length > 0) saveDraft();
    return flush();
  }

  /** An invalid line isn't in the undo history, so if it's all that the last run typed, undo only reverts that line. */
  function undo(): void {
    const hasStep = run === null ? getState().canUndo : !isEmpty(diffDesigns(run.base, design));
    if (hasStep || settled.toString() === stored) session.undo();
    else revertInvalidLines();
  }

  return {
    track,
    flush,
    endRun,
    undo: () => endRun().then(undo).then(flush),
    redo: () => endRun().then(session.redo).then(flush),
    async close() {
      isClosing = true;
      stopAwaitingDraft();
      await flush();
      stopFollowing();
      stopWatchingLock();
    },
  };
}

/** Returns the offset after the first change, in the new text. */
function endOf(changes: ChangeSet): number {
  let end = changes.newLength;
  changes.iterChangedRanges((_from, _to, _newFrom, newTo) => {
    end = Math.min(end, newTo);
  });
  return end;
}
