import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { normalizeSpelling } from "#src/analysis/inference/names/recognize-name.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { areaOf } from "#src/core/design/geometry/box.ts";
import { limits } from "#src/core/design/limits.ts";
import { appendTo, definedFields, descending, groupBy, nonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { findIslands } from "../../import/find-islands.ts";
import { unlabeledName } from "../../import/flow/infer-types.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "../../import/imported-graph.ts";
import type { Decoration } from "../../import/original/drawn-items.ts";
import { asDecoration } from "../../import/original/settle-decoration.ts";
import { resolveKind } from "../../import/resolve-kind.ts";
import { namesAddress } from "../../import/weigh-clues.ts";
import { type Wire, wholeAt } from "./attach-ends.ts";
import { adjoiningGap } from "./attach-pieces.ts";
import {
  appearanceOf,
  boxStyleOf,
  drawAsIs,
  isShownByWhole,
  lineStyleOf,
  pathOf,
  toArrow,
  toStroke,
} from "./draw-decoration.ts";
import type { Drawing, Shape } from "./drawing.ts";
import { distanceBetween, distanceToBorder, findCheapest, indexByBox } from "./geometry.ts";
import { interpretDrawing } from "./interpret-drawing.ts";
import { readSizes, withoutCount } from "./read-sizes.ts";
import { isMarker, isSentence, splitLabel } from "./split-label.ts";
import type { Link } from "./trace-links.ts";
import { findGroupClues, namesDataStore, namesGroup, readDetails, roleOfName } from "./type-clues.ts";
import type { Visual } from "./visual.ts";
import { wholeOf } from "./visual.ts";

/** A smaller box with a name such as "DNS zone" is a component. In square pixels. */
const minFrameArea = 10_000;

/** Converts one page of a drawing to a graph. Call it inside a work budget. */
export function drawingToGraph(drawing: Drawing, file: string): ImportedGraph {
  const { visuals, pieces, wires, links: allLinks } = interpretDrawing(drawing);
  // Lines at an empty subnet show where components run, unless an arrow leads into it.
  const entered = new Set(allLinks.filter(({ wire }) => wire.arrowheads > 0).map(({ target }) => target));
  const isPlacement = ({ source, target }: Link) =>
    [source, target].some((end) => isEmptySubnet(end) && !entered.has(end));
  const links = withoutDuplicates(
    allLinks.filter((link) => !isIn(link.source, link.target) && !isIn(link.target, link.source) && !isPlacement(link)),
  );
  const linked = new Set(links.flatMap(({ source, target }) => [source, target]));
  const owners = findStoreOwners(links.length > 0 ? visuals : [], linked);
  for (const store of owners.keys()) linked.add(store);
  const title = findTitle(visuals, linked);
  const items = findItems(visuals, linked, title);
  const shownPieces = groupBy(pieces.filter(isShownByWhole), wholeOf);
  const parentOf = ({ parent }: Visual): string | undefined => {
    let group = parent;
    while (group !== undefined && !items.has(group)) group = group.parent;
    return group?.shape.key;
  };

  const components: ImportedComponent[] = [];
  const decorations: Decoration[] = (drawing.strokes ?? []).map((stroke) => toStroke(stroke));
  const wholeKeys = new Map<string | undefined, string>();
  const joins = findJoins(wires, links);
  for (const visual of [...visuals, ...pieces]) {
    const whole = wholeOf(visual);
    const role = items.get(visual);
    if (role !== undefined) {
      const merged = (shownPieces.get(visual) ?? []).map(({ shape }) => shape);
      const found = {
        ...omit(toComponent(visual, file, merged), "parent"),
        ...definedFields({ parent: parentOf(visual) }),
      };
      const isUnused = role === "decoration" || (links.length > 0 && isPlainBox(visual, found, linked));
      components.push(isUnused ? asDecoration(found) : found);
    } else if (items.has(whole) && isShownByWhole(visual)) wholeKeys.set(visual.shape.key, whole.shape.key);
    // A text without a label has become a line's label.
    else if (!joins.has(visual) && !(visual.shape.form === "text" && visual.label === "")) {
      const drawn = drawAsIs(visual, parentOf(visual));
      decorations.push(...drawn.decorations);
      if (drawn.shape !== undefined) components.push(drawn.shape);
    }
  }

  const keyOf = (key: string | undefined): string | undefined => wholeKeys.get(key) ?? key;
  const connectionKeys = new Map<Wire, string[]>();
  const drawn = toConnections(links, file, connectionKeys);
  // Identical lines cover each other.
  for (const copies of groupBy(wires, ({ line, label }) => JSON.stringify([label, pathOf(line)])).values()) {
    const keys = copies.flatMap((wire) => connectionKeys.get(wire) ?? []);
    for (const wire of copies.slice(0, 1)) if (!joins.has(wire)) decorations.push(...toArrow(wire, keyOf, keys));
  }
  const implied = [...owners].map(([store, owner]) => ({
    key: `${owner.shape.key}:${store.shape.key}`,
    source: owner.shape.key,
    target: store.shape.key,
    at: { file, line: store.shape.line },
    guess: `${nameOf(store)} is drawn against ${nameOf(owner)}`,
  }));
  return {
    ...(title !== undefined && { title: splitLabel(title.label).name }),
    components,
    connections: [...drawn, ...implied],
    decorations,
    warnings: [],
  };
}

/** Returns the visuals that become components or groups, and whether the model can use each. */
function findItems(
  visuals: readonly Visual[],
  linked: ReadonlySet<Visual>,
  title: Visual | undefined,
): ReadonlyMap<Visual, "model" | "decoration"> {
  const used = visuals.filter((one) => one !== title && one.role === "component" && isUsable(one, linked));
  const inModel = reachableFrom([...used, ...linked], ({ parent }) => parent && [parent]);
  const items = new Map<Visual, "model" | "decoration">();
  for (const visual of visuals) {
    const { role, shape } = visual;
    if (role === "component" && !linked.has(visual) && isEmptyFrame(visual)) visual.role = "group";
    // A frame that crosses other groups can't be a container.
    const isContainer = visual.role === "group" && !visual.isAroundOthers;
    const isCaptionedIcon = role === "component" && shape.iconId !== undefined;
    if (inModel.has(visual)) items.set(visual, "model");
    else if (isContainer || (isCaptionedIcon && visual.label !== "")) items.set(visual, "decoration");
  }
  return items;
}

/** Returns true for a decision diamond, or for a box without a known type that no line reaches. */
function isPlainBox(visual: Visual, component: ImportedComponent, linked: ReadonlySet<Visual>): boolean {
  if (visual.role !== "component" || visual.label === "" || visual.shape.form !== "box" || component.sizes)
    return false;
  const isReached = [...reachableFrom([visual], ({ parent }) => parent && [parent])].some((one) => linked.has(one));
  if (component.appearance?.outline === "diamond" && visual.label.endsWith("?")) return true;
  return (!isReached || component.appearance?.outline === "diamond") && resolveKind(component).kind === "undecided";
}

/** Returns the unlabeled lines and the junctions that only lead to connections, which replace them. */
function findJoins(wires: readonly Wire[], links: readonly Link[]): ReadonlySet<Wire | Visual> {
  const ties = wires.flatMap((wire) =>
    [wire.source, wire.target].map((end) => [wire, wholeAt(end)?.role === "junction" ? wholeAt(end) : end?.wire]),
  );
  const linkedWires = new Set<Wire | Visual>(links.map(({ wire }) => wire));
  const joined = new Set<Wire | Visual>(links.flatMap(({ wire, isJoined }) => (isJoined ? wire : [])));
  const pieces = new Set(ties.flat().filter((piece) => piece !== undefined));
  const trees = findIslands(pieces, ties).filter((island) => island.some((piece) => joined.has(piece)));
  return new Set(trees.flat().filter((piece) => piece.label === "" && !linkedWires.has(piece)));
}

/** @param keysByWire receives the keys of each line's connections */
function toConnections(links: readonly Link[], file: string, keysByWire: Map<Wire, string[]>): ImportedConnection[] {
  // If every line is dashed, that's the diagram's style and doesn't mean async.
  const hasSolidLines = links.some(({ wire }) => !wire.line.isDashed);
  const endsOf = ({ source, target }: Link): string => `${source.shape.key}\n${target.shape.key}`;
  const parallel = groupBy(links, endsOf);
  return links.map((link): ImportedConnection => {
    const { wire, source, target, isJoined } = link;
    const ends = { source: source.shape.key, target: target.shape.key };
    const key = keysByWire.has(wire) ? `${wire.line.key}:${ends.source}:${ends.target}` : wire.line.key;
    appendTo(keysByWire, wire, key);
    const label = labelOf(link);
    const step = Number(/^\(?([1-9]\d?)[.)]?$/.exec(label)?.[1]);
    const style = lineStyleOf(wire.line);
    const isDashed = wire.line.isDashed && hasSolidLines;
    // Several steps along one connection aren't several calls.
    const others = parallel.get(endsOf(link)) ?? [];
    const isRepeat = isMarker(label) && (others.find((other) => !isMarker(labelOf(other))) ?? others[0]) !== link;
    return {
      key,
      ...ends,
      at: { file, line: wire.line.line },
      evidence: wire.arrowheads === 0 ? "lines" : "arrows",
      ...(step > 0 ? { step } : definedFields({ label: nonEmpty(label) })),
      ...definedFields({ guess: findDoubt(link) }),
      ...(!isJoined && { path: { ...pathOf(wire.line), ends: [ends.source, ends.target] } }),
      ...(isRepeat && { isDisplayOnly: true }),
      isUndirected: wire.arrowheads !== 1,
      isDashed,
      // Dashes that mean async follow the call mode.
      style: isDashed && style.dash === "dashed" ? omit(style, "dash") : style,
    };
  });
}

/** Returns the service that each data store without a line touches. */
function findStoreOwners(visuals: readonly Visual[], linked: ReadonlySet<Visual>): Map<Visual, Visual> {
  const findNear = indexByBox([...linked].filter(({ role }) => role === "component"));
  return new Map(
    visuals.flatMap((store) => {
      if (store.role !== "component" || linked.has(store) || !namesDataStore(store.icon ?? nameOf(store))) return [];
      const near = findNear(store.box, 2 * adjoiningGap).filter((one) => roleOfName(nameOf(one)) === "server");
      const owner = findCheapest(near, ({ box }) => distanceBetween(box, store.box));
      return owner === undefined ? [] : [[store, owner] as const];
    }),
  );
}

const isEmptySubnet = ({ role, label }: Visual): boolean =>
  role === "component" && /^[\w -]*subnet[ \w-]{0,3}$/i.test(label);

function isIn(visual: Visual, outer: Visual): boolean {
  spend(visual.depth);
  let next: Visual | undefined = visual;
  while (next !== undefined && next !== outer) next = next.parent;
  return next === outer;
}

function labelOf({ wire: { label } }: Link): string {
  return label
    .slice(0, limits.labelLength)
    .replace(/\[\s*\]/g, "")
    .replace(/\s+/g, " ")
    .trim();
}

/** Joined lines can give one link many times. An unlabeled line merges with a labeled one later, as a typed one does. */
function withoutDuplicates(links: readonly Link[]): Link[] {
  const copies = groupBy(links, (link) => {
    const isDirected = link.wire.arrowheads === 1;
    const ends = [link.source.shape.key, link.target.shape.key];
    return JSON.stringify([isDirected, isDirected ? ends : ends.sort(), labelOf(link)]);
  });
  return [...copies.values()].flatMap((same) => same.slice(0, 1));
}

function nameOf({ label, icon, role, children }: Visual): string {
  const hasName = icon === undefined || role === "group" ? label !== "" : /\p{L}/u.test(label);
  if (hasName) return splitLabel(label).name;
  if (icon !== undefined) return capitalize(normalizeSpelling(icon));
  if (role !== "group") return unlabeledName;
  const members = children.filter((child) => child.role === "component" && child.label !== "");
  const first = findCheapest(members, ({ box }) => box.x + box.y / 4);
  return first === undefined ? "Group" : `${splitLabel(first.label).name} group`;
}

/** Returns the reason to doubt a link. An arrow that ends on a component's border is as clear as an attached one. */
function findDoubt({ wire, source, target, isJoined }: Link): string | undefined {
  if (isJoined) return `Lines that touch each other lead from ${nameOf(source)} to ${nameOf(target)}`;
  const touches = ({ role, shape }: Visual): boolean =>
    wire.arrowheads > 0 &&
    role === "component" &&
    [wire.line.start, wire.line.end].some(
      ({ point }) => point && distanceToBorder(point, shape.box) <= adjoiningGap / 2,
    );
  const near = [wire.source, wire.target].flatMap((end) => (end?.isSnapped && end.visual) || []);
  const names = near.map(wholeOf).map(nameOf);
  return near.every(touches) ? undefined : `The line ends near ${names.join(" and ")}, but isn't attached`;
}

function isEmptyFrame(visual: Visual): boolean {
  if (visual.label === "" || visual.shape.form === "icon") return false;
  const name = nameOf(visual);
  const isFrame = namesGroup(name) && parseName(name).containerKind !== "boundary" && areaOf(visual.box) > minFrameArea;
  return (isFrame && visual.icon === undefined) || isEmptySubnet(visual);
}

/** Returns false for an unconnected comment, address, network marker, or icon without a label. */
function isUsable(visual: Visual, linked: ReadonlySet<Visual>): boolean {
  const { label, icon } = visual;
  if (linked.has(visual)) return true;
  if (icon === undefined ? isSentence(label) : namesGroup(icon) && parseName(label).kind === null) return false;
  if (label === "") return icon !== undefined && linked.size === 0;
  return !namesAddress(nameOf(visual)) && !isEmptyFrame(visual);
}

/** Returns the lines of a label that have a word which isn't in the name. */
function restOfLabel(label: string, name: string): string {
  const tokensOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const shown = new Set(tokensOf(name));
  const lines = label.split("\n").filter((line) => tokensOf(line).some((word) => !shown.has(word)));
  return lines.map((line) => line.trim()).join("\n");
}

/** @param pieces the shapes that the component is merged with */
export function toComponent(visual: Visual, file: string, pieces: readonly Shape[] = []): ImportedComponent {
  const { shape, label, icon, parent } = visual;
  const name = nameOf(visual);
  const { details } = splitLabel(label);
  const isGroup = visual.role === "group";
  const clues = isGroup
    ? findGroupClues(name, icon)
    : { clues: { ...readDetails(details), icon, frame: splitLabel(parent?.label ?? "").name } };
  const sizes = isGroup ? undefined : readSizes(label);
  return {
    key: shape.key,
    name: withoutCount(name, sizes),
    at: { file, line: shape.line },
    appearance: appearanceOf(shape, pieces),
    software: icon,
    style: boxStyleOf(shape),
    ...(isGroup && { isGroup }),
    ...clues,
    ...definedFields({ parent: parent?.shape.key, subtitle: nonEmpty(restOfLabel(label, name)), sizes }),
  };
}

/** The title is the only heading above every component: a text in a larger font, or a banner. */
function findTitle(visuals: readonly Visual[], linked: ReadonlySet<Visual>): Visual | undefined {
  const isBanner = (visual: Visual) =>
    visual.role === "component" && !linked.has(visual) && visual.box.width > 9 * visual.box.height;
  const components = visuals.filter((visual) => visual.role === "component" && !isBanner(visual));
  const top = findCheapest(components, ({ box }) => box.y)?.box.y ?? Number.NEGATIVE_INFINITY;
  const sizes = components.map(({ shape }) => shape.fontSize).sort((a, b) => a - b);
  const headings = visuals
    .filter(
      (visual) => visual.label !== "" && visual.parent === undefined && visual.box.y + visual.box.height / 2 < top,
    )
    .filter(
      (one) => isBanner(one) || (one.role === "text" && one.shape.fontSize > 1.1 * (sizes[sizes.length >> 1] ?? 0)),
    )
    .sort(descending((item) => item.shape.fontSize));
  const [first, second] = headings;
  return first?.shape.fontSize === second?.shape.fontSize ? undefined : first;
}
