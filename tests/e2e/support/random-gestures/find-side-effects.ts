import type { Annotation, Design, DesignEdge, DesignNode, JsonValue } from "#src/core/design/document.ts";
import { itemsInFrame } from "#src/core/design/frame-contents.ts";
import { type Box, centerOf, containsBox, containsPoint, expandBox } from "#src/core/design/geometry/box.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { anchorChainOf, canvasItem, canvasItems } from "#src/core/design/queries.ts";
import { excluding, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Intent } from "./gestures.ts";
import type { Diagram } from "./stored-diagrams.ts";

interface Allowed extends Pick<Intent, "effect" | "isAimed"> {
  /** The chosen items and their contents. */
  readonly scope: ReadonlySet<string>;
  /** The duplicated items and their contents. */
  readonly originals: ReadonlySet<string>;
  /** False for another diagram of the model that the gesture edited. */
  readonly isOpen: boolean;
}

/** Returns the chosen items with their contents: children, pinned notes, and what a moved frame surrounds. */
export function withContents({ shown, boxes }: Diagram, { chosen, effect }: Intent): ReadonlySet<string> {
  const framed = effect === "move" ? chosen.flatMap((id) => itemsInFrame(shown, boxes, id)) : [];
  const roots = [...chosen, ...framed];
  const inside = canvasItems(shown).filter(({ id }) => anchorChainOf(shown, id).some((each) => roots.includes(each)));
  return new Set([...roots, ...inside.map(({ id }) => id)]);
}

/** Returns what the user set on an item, apart from where it is. `earlier` decides which fields were guesses. */
function userFields(item: DesignNode | Annotation | DesignEdge, earlier: object = item) {
  const { position, size, parent, pinnedTo, ends, guessed, settings, ...rest }: Record<string, unknown> = { ...item };
  const fields = Object.entries(rest).filter(([key]) => !isGuessed(earlier, key));
  return { ...Object.fromEntries(fields), settings: "type" in item ? {} : userSettings(item) };
}

const encloses = (outer: Box, inner: Box) => containsBox(expandBox(outer, 1), inner);
const isSameBox = (first: Box, second: Box) => encloses(first, second) && encloses(second, first);

/** Lists each way in which a gesture changed a diagram beyond what is allowed. */
export function findSideEffects(before: Diagram, after: Diagram, allowed: Allowed): string[] {
  const faults = [...findItemChanges(before, after, allowed), ...findConnectionChanges(before, after, allowed)];
  const added = canvasItems(after.shown).filter(
    ({ id }) => !canvasItem(before.shown, id) && !before.model.nodes.has(id),
  );
  if (allowed.effect !== "add") faults.push(...added.map(({ id }) => `${id} was added`));
  for (const { id } of before.model.nodes.values())
    if (after.model.nodes.has(id) && Math.abs(rateOf(before.model, id) - rateOf(after.model, id)) > 1e-6)
      faults.push(`the rate of ${id} changed`);
  return faults;
}

const rateOf = ({ journeys }: Design, id: string) =>
  sumBy([...journeys.values()], ({ source, ratePerSecond = 0 }) => (source === id ? ratePerSecond : 0));

function findItemChanges(before: Diagram, after: Diagram, allowed: Allowed): string[] {
  const { effect, isAimed, scope, originals, isOpen } = allowed;
  // A diagram that isn't open places the components that are new to a container, and makes space for them.
  const isRegrouped = [...after.model.nodes.values()].some(
    ({ id, parent }) => !before.model.nodes.has(id) || before.model.nodes.get(id)?.parent !== parent,
  );
  const canMakeSpace = !isOpen && (isRegrouped || before.hasUnplacedItems);
  const isActive = (id = "") => scope.has(id) || (after.boxes.has(id) && !before.boxes.has(id));
  const active = [...after.boxes.keys()].filter(isActive);
  const growing = new Set(active.flatMap((id) => anchorChainOf(after.shown, id)));
  return canvasItems(before.shown).flatMap((old) => {
    const { id } = old;
    const item = canvasItem(after.shown, id);
    const canChange = scope.has(id) && old.locked !== true;
    // A view of a container loses what leaves that container.
    const hasLeftView = !isOpen && after.model.nodes.has(id);
    if (item === undefined) return (canChange && effect === "delete") || hasLeftView ? [] : `${id} is gone`;
    const expected = "kind" in old && originals.has(id) ? withFirstNumber(before, after, old) : old;
    if (!sameJson(userFields(expected), userFields(item, old))) return `${id} has other fields`;
    const isRetyped = "kind" in old && "kind" in item && old.kind !== item.kind && old.kind !== "undecided";
    if (isRetyped && effect === "reverse") return `${id} has another type`;
    const oldBox = before.boxes.get(id);
    const box = after.boxes.get(id);
    // An arrow follows the items that it's attached to.
    if (scope.has(id) || "ends" in old || oldBox === undefined || box === undefined) return [];
    const isInPlace = growing.has(id) ? encloses(box, oldBox) : isSameBox(box, oldBox);
    if (!isInPlace && !canMakeSpace) return `${id} moved or was resized`;
    // A container that the user moves over an item takes it in.
    const isAdopted = isAimed === true && scope.has(item.parent ?? "");
    return old.parent === item.parent || isAdopted ? [] : `${id} is in another container`;
  });
}

/** Allows "Cache" to become "Cache 1" if its copy is numbered. */
function withFirstNumber(before: Diagram, after: Diagram, old: DesignNode): DesignNode {
  const name = `${old.name} 1`;
  const added = [...after.model.nodes.values()].filter(({ id }) => !before.model.nodes.has(id));
  const hasNumberedCopy = added.some((copy) => copy.kind === old.kind && copy.name?.startsWith(`${old.name} `));
  const canRename = hasNumberedCopy && before.hasDefaultName(old) && old.locked !== true;
  return canRename && after.model.nodes.get(old.id)?.name === name ? { ...old, name } : old;
}

function findConnectionChanges(before: Diagram, after: Diagram, { effect, scope, originals }: Allowed): string[] {
  // A setting can refer to a cache, or list journeys, that the gesture added or deleted.
  const idsIn = ({ model }: Diagram) => [...model.nodes.keys(), ...model.journeys.keys()];
  const passing = new Set([...excluding(idsIn(before), idsIn(after)), ...excluding(idsIn(after), idsIn(before))]);
  const lastingFields = (edge: DesignEdge): JsonValue =>
    JSON.parse(
      JSON.stringify(userFields(edge), (key, value) => (passing.has(key) || passing.has(value) ? undefined : value)),
    );
  // An unconnected card that's dropped on a connection splits it.
  const split = [...after.model.edges.values()].filter(
    ({ id, target }) => effect === "move" && scope.has(target) && before.model.edges.get(id)?.target !== target,
  );
  const faults = [...before.model.edges.values()].flatMap((old) => {
    const { id, source, target } = old;
    const edge = after.model.edges.get(id);
    const hasLostEnd = !after.model.nodes.has(source) || !after.model.nodes.has(target);
    if (edge === undefined) return effect === "delete" && (scope.has(id) || hasLostEnd) ? [] : `${id} is gone`;
    if (((effect === "reconnect" || effect === "reverse") && scope.has(id)) || split.includes(edge)) return [];
    return sameJson(lastingFields(old), lastingFields(edge)) ? [] : `${id} has other fields`;
  });
  if (effect === "add") return [...faults, ...findForeignConnections(before, after, originals)];
  const addedCount = after.model.edges.size - before.model.edges.size;
  return addedCount <= (effect === "connect" ? 1 : split.length) ? faults : [...faults, "a connection was added"];
}

/** Lists the new connections to existing components, except those that a copy takes along into its original's set. */
function findForeignConnections(before: Diagram, after: Diagram, originals: ReadonlySet<string>): string[] {
  const isNew = (id: string): boolean => !before.model.nodes.has(id);
  const added = [...after.model.edges.values()].filter(({ id }) => !before.model.edges.has(id));
  const crossing = added.filter(({ source, target }) => !isNew(source) || !isNew(target));
  const isPeer = (copy: string): boolean => after.peersOf(copy).some((id) => originals.has(id));
  // The user's percentages can leave a copy no share.
  const hasNoShare = (copy: string): boolean =>
    crossing.some(({ target, settings }) => target === copy && settings?.["calls"] === 0);
  const members = [...after.model.nodes.keys()].filter((id) => isNew(id) && (isPeer(id) || hasNoShare(id)));
  const callers = reachableFrom(members, (id) => added.flatMap(({ source, target }) => (source === id ? target : [])));
  const standsFor = (id: string, oldId: string): boolean => {
    if (!isNew(id)) return id === oldId && !originals.has(id);
    return originals.has(oldId) && before.model.nodes.get(oldId)?.kind === after.model.nodes.get(id)?.kind;
  };
  const isCopy = (edge: DesignEdge): boolean =>
    [...before.model.edges.values()].some(
      (old) => standsFor(edge.source, old.source) && standsFor(edge.target, old.target),
    );
  return crossing.flatMap((edge) => {
    const hasJoined = isNew(edge.source) ? callers.has(edge.source) : members.includes(edge.target);
    return hasJoined && isCopy(edge) ? [] : `${edge.id} was added`;
  });
}

/**
 * Lists the items that are drawn outside their container. Deleting it would delete them too.
 * @param tight containers that need not have grown, so that they have only the centers of their items
 */
export function findStrays({ shown, boxes }: Diagram, tight: readonly string[] = []): string[] {
  return canvasItems(shown).flatMap((item) => {
    const box = boxes.get(item.id);
    const outer = boxes.get(item.parent ?? "");
    if (box === undefined || outer === undefined || "ends" in item) return [];
    const canOverhang = "type" in item || tight.includes(item.parent ?? "");
    const isInside = canOverhang ? containsPoint(expandBox(outer, 1), centerOf(box)) : encloses(outer, box);
    return isInside ? [] : `${item.id} is outside ${item.parent}`;
  });
}
