import { kindDirectory } from "#library/catalog.ts";
import { type Change, diffDesigns } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { currentVersion, isKnownVersion } from "#src/core/design/file/format-version.ts";
import { type ImageDataByRef, imageDataByRef, toImageRef } from "#src/core/design/file/image-refs.ts";
import { type StoredFormat, upgradeChange } from "#src/core/design/file/upgrade-design.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { readProposalRemovals, readRemovedItems } from "#src/core/design/removed/read-removed-items.ts";
import { noRemovedItems, type ProposalRemovals, type RemovedItems } from "#src/core/design/removed/removed-items.ts";
import { keepFitting } from "#src/core/design/removed/removed-proposals.ts";
import { maxRemovedLength } from "#src/core/design/removed/track-removed-items.ts";
import type { FieldDraft } from "#src/core/util/field-draft.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Selection, UndoStacks, UndoStep } from "./undo-history.ts";

/** The state that is saved beside a design, so that it survives a reload. */
interface EditingState {
  readonly steps: UndoStacks;
  readonly drafts: ReadonlyMap<string, FieldDraft>;
  readonly removedItems?: RemovedItems;
  readonly proposalRemovals?: readonly ProposalRemovals[];
}

export const emptyEditingState: EditingState = { steps: { done: [], undone: [] }, drafts: new Map() };

/** The version of this container. `design` gives the format of the records in it. */
const version = 1;
const maxSteps = 100;
const maxDrafts = 100;
/** The combined size limit of the undo steps and drafts, in UTF-16 code units (2 MB). */
const maxLength = 1_000_000;

/**
 * Serializes the state within the size limit, preferring the newest undo steps, then redo steps. Returns null if there
 * is nothing to save.
 */
export function serializeEditingState(state: EditingState, saved: Design): string | null {
  const { steps, drafts, removedItems = noRemovedItems, proposalRemovals = [] } = state;
  const draftText = JSON.stringify([...drafts].slice(-maxDrafts));
  let remainingLength = maxLength - draftText.length;
  if (remainingLength < 0) return null;
  let remainingSteps = maxSteps;
  const takeNewest = (all: readonly UndoStep[]): readonly string[] => {
    const serialized: string[] = [];
    for (const step of all.toReversed()) {
      const text = serializeStep(step);
      remainingLength -= text.length;
      if (remainingSteps === 0 || remainingLength < 0) break;
      remainingSteps -= 1;
      serialized.unshift(text);
    }
    return serialized;
  };
  const done = takeNewest(steps.done);
  const undone = takeNewest(steps.undone);
  const removedFromCurrent = serializeRemovedItems(removedItems);
  const spareLength = maxRemovedLength - removedFromCurrent.length;
  const removed = removedFromCurrent + serializeProposalRemovals(proposalRemovals, saved, spareLength);
  if (done.length + undone.length + drafts.size === 0 && removed === "") return null;
  return `{"version":${version},"design":${currentVersion},"drafts":${draftText},"done":[${done}],"undone":[${undone}]${removed}}`;
}

/** Removed items have their own size limit. */
const serializeRemovedItems = memoize((removed: RemovedItems): string => {
  if (removed === noRemovedItems) return "";
  return `,"removed":${JSON.stringify(withRemovedImageRefs(removed))}`;
});

function serializeProposalRemovals(removals: readonly ProposalRemovals[], saved: Design, maxLength: number): string {
  const entries = removals.map(({ proposalId, removedItems, stored }) => ({
    proposalId,
    removedItems: withRemovedImageRefs(removedItems),
    rewind: withImageRefs(diffDesigns(saved, stored)),
  }));
  const fitting = keepFitting(entries, maxLength);
  return fitting.length === 0 ? "" : `,"proposalRemovals":${JSON.stringify(fitting)}`;
}

function withRemovedImageRefs(removed: RemovedItems): RemovedItems {
  return removed.images === undefined ? removed : { ...removed, images: removed.images.map(toImageRef) };
}

const serializeStep = memoize((step: UndoStep): string => {
  const { label, change, selectionBefore, selectionAfter, proposedEdit } = step;
  return JSON.stringify([
    label,
    withImageRefs(change),
    serializeSelection(selectionBefore),
    serializeSelection(selectionAfter),
    ...(proposedEdit === undefined ? [] : [withImageRefs(proposedEdit)]),
  ]);
});

/** Replaces image data with references, because each image is stored once, separately from the undo steps. */
function withImageRefs(change: Change): Change {
  if (change.images === undefined) return change;
  const records = change.images.records.map(({ id, before, after }) => ({
    id,
    ...(before === undefined ? {} : { before: toImageRef(before) }),
    ...(after === undefined ? {} : { after: toImageRef(after) }),
  }));
  return { ...change, images: { ...change.images, records } };
}

/** Returns the data of the images that the undo and redo steps add or remove, and that removed items show. */
export function collectEditingImages({ steps, removedItems, proposalRemovals = [] }: EditingState): ImageDataByRef {
  const records = [...steps.done, ...steps.undone].flatMap(({ change }) => change.images?.records ?? []);
  const inSteps = records.flatMap(({ before, after }) => [before ?? [], after ?? []].flat());
  const inProposals = proposalRemovals.flatMap((entry) => [
    ...(entry.removedItems.images ?? []),
    ...entry.stored.images.values(),
  ]);
  return imageDataByRef([...inSteps, ...(removedItems?.images ?? []), ...inProposals]);
}

function serializeSelection(selection: Selection | undefined): readonly unknown[] {
  if (selection === undefined) return [];
  const { nodes, edges, viewId, proposalId } = selection;
  const fields = [[...nodes], [...edges], viewId, proposalId];
  return proposalId === undefined ? fields.filter(Boolean) : fields;
}

/** Parses serialized editing state. Returns an empty state if the text is invalid, or from a newer release. */
export function parseEditingState(text: string | null, saved: Design): EditingState {
  if (text === null) return emptyEditingState;
  try {
    const value: unknown = JSON.parse(text);
    if (!isPlainRecord(value) || value["version"] !== version) return emptyEditingState;
    if (!isKnownVersion(value["design"])) return emptyEditingState;
    const format = { version: value["design"], kinds: kindDirectory };
    const parseSteps = (steps: unknown): UndoStep[] => expectArray(steps).map((step) => parseStep(step, format));
    const removedItems = readRemovedItems(value["removed"], format);
    const proposalRemovals = readProposalRemovals(value["proposalRemovals"], saved, format);
    return {
      ...(removedItems && { removedItems }),
      ...(proposalRemovals && { proposalRemovals }),
      steps: { done: parseSteps(value["done"]), undone: parseSteps(value["undone"]) },
      drafts: new Map(expectArray(value["drafts"]).map(parseDraft)),
    };
  } catch {
    return emptyEditingState;
  }
}

function parseStep(value: unknown, format: StoredFormat): UndoStep {
  const [label, change, before, after, proposedEdit] = expectArray(value);
  if (!isPlainRecord(change)) throw new TypeError("The undo step has no change");
  return {
    label: expectString(label),
    // The casts are unchecked. The resulting design is validated when the step is applied (`UndoStep.isFromStorage`).
    change: upgradeChange(change as Change, format),
    ...(isPlainRecord(proposedEdit) && { proposedEdit: upgradeChange(proposedEdit as Change, format) }),
    mergeKey: null,
    atMs: 0,
    isFromStorage: true,
    selectionBefore: parseSelection(before),
    selectionAfter: parseSelection(after),
  };
}

function parseSelection(value: unknown): Selection {
  const [nodes = [], edges = [], viewId, proposalId] = expectArray(value);
  return {
    nodes: new Set(expectArray(nodes).map(expectString)),
    edges: new Set(expectArray(edges).map(expectString)),
    ...(typeof viewId === "string" && { viewId }),
    ...(typeof proposalId === "string" && { proposalId }),
  };
}

function parseDraft(value: unknown): readonly [string, FieldDraft] {
  const [key, draft] = expectArray(value);
  if (!isPlainRecord(draft)) throw new TypeError("The field has no draft");
  return [
    expectString(key),
    { text: expectString(draft["text"]), over: expectString(draft["over"]), reason: expectString(draft["reason"]) },
  ];
}

function expectArray(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new TypeError("Expected an array");
  return value;
}

function expectString(value: unknown): string {
  if (typeof value !== "string") throw new TypeError("Expected a string");
  return value;
}
