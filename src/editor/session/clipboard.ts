import { catalog } from "#library/catalog.ts";
import { liveText, withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { isLinkedToRequirements, linkedRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { assignContainers, growAncestors } from "#src/core/design/commands/update-containment.ts";
import type { Annotation, Command, Design, Position } from "#src/core/design/document.ts";
import { tableNames } from "#src/core/design/document.ts";
import { defaultDesignName, emptyDesign } from "#src/core/design/empty-design.ts";
import { mainProblemOf } from "#src/core/design/file/newer-release.ts";
import {
  copyFragment,
  expandSelection,
  type Fragment,
  printFragment,
  readFragment,
  withDependents,
} from "#src/core/design/fragment.ts";
import { itemBoxesOf, offsetForFrames, withFrameContents } from "#src/core/design/frame-contents.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { centerOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { designName, numberDuplicateNames } from "#src/core/design/names.ts";
import { placeMissing } from "#src/core/design/place-missing.ts";
import {
  absolutePosition,
  anchorIdOf,
  canvasItem,
  canvasItemCount,
  canvasItems,
  undeletableItems,
} from "#src/core/design/queries.ts";
import { excluding, hasKeys, idsOf, indexById, onlyItem, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { succeed } from "#src/core/util/result.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { formatTextError } from "#src/io/text-syntax/parsed-text.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { upsertWithWording } from "#src/io/with-wording.ts";
import { describeItems, describeRemoval } from "./describe-items.ts";
import { joiningSets } from "./duplicate/join-sets.ts";
import { offsetForCopy } from "./duplicate/offset-for-copy.ts";
import type { EditController } from "./edit-controller.ts";
import { numberingOriginals } from "./number-originals.ts";
import type { InsertionPoint, Session, SessionState } from "./session.ts";

interface ClipboardOptions
  extends Pick<Session, "runOrNotify" | "select" | "notify" | "layOutPaste" | "addProposalsFromText">,
    Pick<EditController, "runInOperation"> {
  readonly current: () => Pick<SessionState, "diagram" | "selectedNodes" | "selectedEdges">;
  readonly kinds: KindDirectory;
  readonly layOut: () => void;
  /** Opens a design as a new design. Undefined if the host doesn't support that. */
  readonly openAsNew: ((design: Design) => void) | undefined;
}

type Clipboard = Pick<
  Session,
  "copySelection" | "paste" | "addFromText" | "duplicateSelection" | "removeSelection" | "removeCutItems"
>;

/** The offset of a copy from its original, in canvas units. Each repeated paste adds this offset again. */
const pasteOffset = 32;

export function createClipboard(options: ClipboardOptions): Clipboard {
  const { current, kinds, runOrNotify, select, notify } = options;
  let lastPaste = { text: "", place: "", times: 0 };
  let insertCount = 0;

  const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(current().diagram, prefix, reserved);

  function itemsToCopy(): readonly string[] {
    const { diagram, selectedNodes } = current();
    return withFrameContents(diagram, selectedNodes, kinds.isContainer);
  }

  /** Returns the offset of a copy from its original. */
  function copyOffset(fragment: Fragment, shift: number): Position {
    const offset = { x: shift, y: shift };
    if (!fragment.annotations.some(({ type }) => type === "frame")) return offset;
    const existing = [...itemBoxesOf(current().diagram, kinds.isContainer).values()];
    return offsetForFrames(positionFragment(fragment, kinds).frames, existing, offset);
  }

  function removeUnlocked(itemIds: readonly string[]): void {
    const { diagram, selectedEdges } = current();
    const undeletable = undeletableItems(diagram);
    const ids = [...itemIds.filter((id) => !undeletable.has(id)), ...selectedEdges];
    if (itemIds.some((id) => undeletable.has(id)))
      notify("info", "Locked items and their groups weren't deleted. Press Ctrl+Shift+L to unlock an item.");
    if (ids.length > 0) runOrNotify(`Delete ${describeRemoval(diagram, ids)}`, removeItems, { ids });
  }

  /** Also removes the pinned notes and the arrows that were copied with the items. Deleting leaves those. */
  function removeCutItems(): void {
    const { diagram } = current();
    const ids = itemsToCopy();
    const deletable = excluding(ids, [...undeletableItems(diagram)]);
    removeUnlocked(unique([...ids, ...expandSelection(diagram, deletable)]));
  }

  /** Selects the top-level items among those that were added. */
  function selectNew(before: Design): void {
    select(
      outermostNewIds(before, current().diagram, ({ parent }) => parent),
      [],
    );
  }

  /** Inserts and selects copied items. Without a target position, they're offset from the originals. */
  function insertFragment(
    label: string,
    fragment: Fragment,
    target: InsertionPoint | undefined,
    shift: Position,
    command = pasteInPlace,
  ): boolean {
    const before = current().diagram;
    const { placed, middle } = positionFragment(fragment, kinds);
    const container = target?.container ?? null;
    const origin = (container === null ? null : absolutePosition(before, container)) ?? zeroPoint;
    const to = target?.center ?? middle;
    const offset = {
      x: Math.round(to.x - middle.x + shift.x - origin.x),
      y: Math.round(to.y - middle.y + shift.y - origin.y),
    };
    const args = { fragment: placed, newId, offset, kinds, ...(container === null ? {} : { parent: container }) };
    if (!runOrNotify(label, command, args)) return false;
    selectNew(before);
    return true;
  }

  /** Replaces an empty design with a complete pasted design. */
  function pasteWholeDesign(whole: Design): boolean {
    const { name } = current().diagram;
    const taken = { ...whole, name: name === defaultDesignName ? whole.name : name };
    if (!runOrNotify(`Paste ${designName(whole)}`, () => succeed(taken), null)) return false;
    options.layOut();
    return true;
  }

  function reportMerged(whole: Design): void {
    const omitted = listOmittedContent(whole);
    const exception = omitted.length === 0 ? "" : `, but not its ${joinWithAnd(omitted)}`;
    const { openAsNew } = options;
    const action = openAsNew === undefined ? undefined : { label: "Open as new design", run: () => openAsNew(whole) };
    notify("info", `Pasted the components and traffic of ${designName(whole)}${exception}.`, action);
  }

  /** Notifies the user of pasted journeys and scenarios, which change the results but don't appear on the canvas. */
  function reportAdded(before: Design): void {
    const { journeys, scenarios } = current().diagram;
    const added = [
      { count: journeys.size - before.journeys.size, noun: "journey" },
      { count: scenarios.size - before.scenarios.size, noun: "scenario" },
    ].flatMap(({ count, noun }) => (count === 0 ? [] : [formatQuantity(count, noun)]));
    if (added.length > 0) notify("info", `Also pasted ${joinWithAnd(added)}.`);
  }

  return {
    copySelection() {
      const { diagram, selectedNodes } = current();
      if (selectedNodes.size === 0) return null;
      const outgoing = outgoingDesign(withLiveTables(withoutProposals(diagram), catalog));
      const fragment = copyFragment(outgoing, itemsToCopy());
      return printFragment(withDerivedRates(diagram, withDependents(outgoing, fragment)));
    },
    paste(text, target, fallbackAction) {
      const parsed = readFragment(text, kinds);
      if (!parsed.ok) {
        const reason = mainProblemOf(parsed.problem)?.message ?? "the text isn't in the design format.";
        notify("problem", `Can't paste as components: ${reason}`, fallbackAction);
        return false;
      }
      const { whole, ...copied } = parsed.value;
      const before = current().diagram;
      if (whole !== undefined && isBlankDesign(before)) return pasteWholeDesign(whole);
      const rated = withRatesFor(before, whole === undefined ? copied : withDerivedRates(whole, copied));
      const fragment = { ...rated, annotations: rated.annotations.map((item) => withSourceIn(before, item, whole)) };
      const count = fragment.nodes.length + fragment.annotations.length;
      if (count === 0) return false;
      const positionKey = JSON.stringify(target?.center);
      lastPaste = {
        text,
        place: positionKey,
        times: text === lastPaste.text && positionKey === lastPaste.place ? lastPaste.times + 1 : 0,
      };
      const shift = pasteOffset * (target === undefined ? lastPaste.times + 1 : lastPaste.times);
      const offset = target === undefined ? copyOffset(fragment, shift) : { x: shift, y: shift };
      if (!insertFragment(`Paste ${formatQuantity(count, "component")}`, fragment, target, offset)) return false;
      if (whole === undefined) reportAdded(before);
      else reportMerged(whole);
      return true;
    },
    addFromText(parsedText, area, wording = "") {
      const { diagram, selectedNodes: selected } = current();
      const maxNodes = limits.nodes;
      const isWholeDesign =
        canvasItemCount(diagram) === 0 && (parsedText.nodes.length > 1 || parsedText.declarations !== undefined);
      const plan = planText(parsedText, { ...area, design: diagram, selected, maxNodes, isWholeDesign });
      if (plan.error !== null) notify("problem", `Can't paste as components: ${formatTextError(plan.error)}`);
      // The blocks are read later, once their code loads, so they see the components that this text adds.
      if (parsedText.proposals && plan.error === null) void options.addProposalsFromText(parsedText.proposals);
      if (plan.isEmpty && parsedText.proposals && plan.error === null) return "";
      if (plan.isEmpty || plan.error !== null) return null;
      insertCount += 1;
      const operationId = `drawing ${insertCount}`;
      if (
        !options.runInOperation(operationId, plan.undoLabel, upsertWithWording(wording), { records: plan.drawn, kinds })
      )
        return null;
      if (isWholeDesign) {
        const placement = placeMissing(current().diagram, kinds.isContainer);
        options.runInOperation(operationId, plan.undoLabel, moveNodes, placement);
        void options.layOutPaste(operationId);
      }
      selectNew(diagram);
      return [plan.notice, ...plan.warnings.slice(0, 1).map(({ text }) => text)].join(" ");
    },
    duplicateSelection(move) {
      const { diagram, selectedNodes } = current();
      if (selectedNodes.size === 0) return;
      const ids = itemsToCopy();
      const fragment = copyFragment(diagram, ids);
      const label = `Duplicate ${describeItems(diagram, [...selectedNodes])}`;
      const finishing = <Args>(command: Command<Args>): Command<Args> =>
        joiningSets(numberingOriginals(command), fragment);
      if (move === undefined) {
        const node = diagram.nodes.get(onlyItem(ids) ?? "");
        const isComponent = node !== undefined && !kinds.isContainer(node.kind);
        const freeOffset = isComponent ? offsetForCopy(diagram, node.id, kinds.isContainer) : null;
        const offset = freeOffset ?? copyOffset(fragment, pasteOffset);
        if (runOrNotify(label, finishing(duplicateItems), { ids, newId, offset, kinds })) selectNew(diagram);
        return;
      }
      const { middle } = positionFragment(fragment, kinds);
      const target = { center: middle, container: move.container };
      insertFragment(label, fragment, target, move.by, finishing(duplicateFragment));
    },
    removeSelection: () => removeUnlocked([...current().selectedNodes]),
    removeCutItems,
  };
}

/** Returns the IDs of the added items whose owner wasn't added with them. */
function outermostNewIds(before: Design, after: Design, ownerOf: typeof anchorIdOf): string[] {
  const isNew = (id: string | undefined) => id !== undefined && canvasItem(before, id) === undefined;
  const items = canvasItems(after);
  return idsOf(items.filter((item) => isNew(item.id) && !isNew(ownerOf(item))));
}

/** Pastes copies, and puts each in the container that it lands on. */
const pasteInPlace: typeof pasteFragment = (design, args) => {
  const pasted = pasteFragment(design, args);
  if (!pasted.ok) return pasted;
  const ids = outermostNewIds(design, pasted.value, anchorIdOf);
  return assignContainers(pasted.value, { ids, kinds: args.kinds });
};

/** Pastes dragged copies. Containers grow around them, as around any dropped item. */
const duplicateFragment: typeof pasteFragment = (design, args) => {
  const pasted = pasteInPlace(design, args);
  if (!pasted.ok) return pasted;
  const ids = outermostNewIds(design, pasted.value, anchorIdOf);
  return succeed(growAncestors(numberDuplicateNames(design, pasted.value), ids, args.kinds));
};

/** Returns true if the design has no items, requirements, prices, or description. */
function isBlankDesign(design: Design): boolean {
  const { about, requirements, prices } = design;
  return (
    !hasKeys(requirements) &&
    prices === undefined &&
    about === undefined &&
    tableNames.every((name) => design[name].size === 0)
  );
}

function withDerivedRates(source: Design, fragment: Fragment): Fragment {
  const derivedRates = (fragment.journeys ?? []).filter(isLinkedToRequirements).flatMap((journey) => {
    const ratePerSecond = linkedRatePerSecond(source, journey);
    return ratePerSecond === null ? [] : [{ journey: journey.id, ratePerSecond }];
  });
  return derivedRates.length === 0 ? fragment : { ...fragment, derivedRates };
}

/** Gives a pasted journey a fixed rate if its rate came from requirements that the target design doesn't have. */
function withRatesFor(target: Design, fragment: Fragment): Fragment {
  const journeys = (fragment.journeys ?? []).map((journey) => {
    const derived = fragment.derivedRates?.find((rate) => rate.journey === journey.id);
    const needsRate = isLinkedToRequirements(journey) && linkedRatePerSecond(target, journey) === null;
    return derived !== undefined && needsRate ? { ...journey, ratePerSecond: derived.ratePerSecond } : journey;
  });
  return { ...fragment, journeys };
}

/** Makes a pasted table static, unless the target design has a source with the same content. */
function withSourceIn(target: Design, annotation: Annotation, origin: Design | undefined): Annotation {
  const { shows, of: _of, ...plain } = annotation;
  const text = (origin && liveText(origin, catalog, annotation)) ?? annotation.text ?? "";
  return shows === undefined || liveText(target, catalog, annotation) === text ? annotation : { ...plain, text };
}

/** Lists the content that pasting a design file into another design leaves out. */
function listOmittedContent({ requirements, prices, decisions, views, proposals }: Design): readonly string[] {
  return [
    ...(hasKeys(requirements) ? ["requirements"] : []),
    ...(prices === undefined ? [] : ["prices"]),
    ...(decisions.size > 0 ? ["decisions"] : []),
    ...(views.size > 0 ? ["views"] : []),
    ...(proposals.size > 0 ? ["proposals"] : []),
  ];
}

/** Assigns a position to every copied node, and returns the result with its center point and its frames' bounds. */
function positionFragment(
  { nodes, edges, annotations, ...rest }: Fragment,
  kinds: KindDirectory,
): { readonly placed: Fragment; readonly middle: Position; readonly frames: readonly Box[] } {
  const fragmentDesign = {
    ...emptyDesign(),
    nodes: indexById(nodes),
    edges: indexById(edges),
    annotations: indexById(annotations),
  };
  const { design, bounds, annotations: boxed } = sceneOf(fragmentDesign, kinds.isContainer);
  const placed = { nodes: [...design.nodes.values()], edges, annotations: [...design.annotations.values()], ...rest };
  const frames = boxed.flatMap(({ annotation, box }) => (annotation.type === "frame" ? [box] : []));
  return { placed, frames, middle: centerOf(bounds) };
}
