import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { normalizeSpelling } from "#src/analysis/inference/names/recognize-name.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { areaOf } from "#src/core/design/geometry/box.ts";
import { limits } from "#src/core/design/limits.ts";
import { parseStep } from "#src/core/design/text/parse-step.ts";
import { definedFields, descending, nonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { unlabeledName } from "../../import/flow/infer-types.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "../../import/imported-graph.ts";
import { asDecoration } from "../../import/original/settle-decoration.ts";
import { resolveKind } from "../../import/resolve-kind.ts";
import { namesAddress } from "../../import/weigh-clues.ts";
import type { Wire } from "./attach-ends.ts";
import { adjoiningGap } from "./attach-pieces.ts";
import { lineStyleOf } from "./draw-line.ts";
import { drawPage } from "./draw-page.ts";
import type { Drawing } from "./drawing.ts";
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
  const { visuals, pieces, links: allLinks } = interpretDrawing(drawing);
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
  const inModel = findModel(visuals, linked, title);
  for (const one of visuals) if (one.role === "component" && !linked.has(one) && isEmptyFrame(one)) one.role = "group";
  // A frame that crosses other groups can't be a container.
  const items = new Set(visuals.filter((one) => inModel.has(one) || (one.role === "group" && !one.isAroundOthers)));
  const { appearances, decorations } = drawPage(drawing, [...visuals, ...pieces], items);
  const components = [...items].map((visual): ImportedComponent => {
    const { parent: _, subtitle: __, ...component } = toComponent(visual, file);
    const appearance = appearances.get(visual);
    // A piece shows its own text.
    const subtitle = nonEmpty(restOfLabel(appearance?.text ?? "", nameOf(visual)));
    const found = { ...component, ...definedFields({ appearance, subtitle, parent: appearance?.parent }) };
    const isUnused = !inModel.has(visual) || (links.length > 0 && isPlainBox(visual, found, linked));
    return isUnused ? asDecoration(found) : found;
  });
  const implied = [...owners].map(([store, owner]) => ({
    key: `${owner.shape.key}:${store.shape.key}`,
    source: owner.shape.key,
    target: store.shape.key,
    at: { file, line: store.shape.line },
    guess: `${nameOf(store)} is drawn against ${nameOf(owner)}`,
    style: { line: "straight", heads: "none" } as const,
  }));
  return {
    ...(title !== undefined && { title: splitLabel(title.label).name }),
    components,
    connections: [...toConnections(links, file), ...implied],
    decorations,
    warnings: [],
  };
}

/** Returns the components that the model can use, and the groups around them. */
function findModel(visuals: readonly Visual[], linked: ReadonlySet<Visual>, title?: Visual): ReadonlySet<Visual> {
  const used = visuals.filter((one) => one !== title && one.role === "component" && isUsable(one, linked));
  return reachableFrom([...used, ...linked], ({ parent }) => parent && [parent]);
}

/** Returns true for a decision diamond, or for a box without a known type that no line reaches. */
function isPlainBox(visual: Visual, component: ImportedComponent, linked: ReadonlySet<Visual>): boolean {
  if (visual.role !== "component" || visual.label === "" || visual.shape.form !== "box" || component.sizes)
    return false;
  const isReached = [...reachableFrom([visual], ({ parent }) => parent && [parent])].some((one) => linked.has(one));
  if (component.appearance?.outline === "diamond" && visual.label.endsWith("?")) return true;
  return (!isReached || component.appearance?.outline === "diamond") && resolveKind(component).kind === "undecided";
}

function toConnections(links: readonly Link[], file: string): ImportedConnection[] {
  // If every line is dashed, that's the diagram's style and doesn't mean async.
  const hasSolidLines = links.some(({ wire }) => !wire.line.isDashed);
  const endsOf = ({ source, target }: Link): string => `${source.shape.key}\n${target.shape.key}`;
  const parallel = Map.groupBy(links, endsOf);
  const usedWires = new Set<Wire>();
  return links.map((link): ImportedConnection => {
    const { wire, source, target } = link;
    const ends = { source: source.shape.key, target: target.shape.key };
    const key = usedWires.has(wire) ? `${wire.line.key}:${ends.source}:${ends.target}` : wire.line.key;
    usedWires.add(wire);
    const label = labelOf(link);
    const step = isMarker(label) ? parseStep(label.replace(/^\(|[.)]$/g, "")) : undefined;
    const { color, dash, weight, heads } = lineStyleOf(wire.line);
    const style = definedFields({ color, dash, weight, heads });
    const isDashed = wire.line.isDashed && hasSolidLines;
    // Several steps along one connection aren't several calls.
    const others = parallel.get(endsOf(link)) ?? [];
    const isRepeat = isMarker(label) && (others.find((other) => !isMarker(labelOf(other))) ?? others[0]) !== link;
    return {
      key,
      ...ends,
      at: { file, line: wire.line.line },
      lineKey: wire.line.key,
      evidence: wire.arrowheads === 0 ? "lines" : "arrows",
      ...(step !== undefined ? { step } : definedFields({ label: nonEmpty(label) })),
      ...definedFields({ guess: findDoubt(link) }),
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
  const copies = Map.groupBy(links, (link) => {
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

/** Returns the lines of a label that follow the name, as they were written. */
function restOfLabel(label: string, name: string): string {
  const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const missing = new Set(wordsOf(name));
  const lines = label.slice(0, limits.textFieldLength).split("\n");
  for (const [index, line] of lines.entries()) {
    for (const word of wordsOf(line)) missing.delete(word);
    if (missing.size === 0) return lines.slice(index + 1).join("\n");
  }
  return "";
}

export function toComponent(visual: Visual, file: string): ImportedComponent {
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
    software: icon,
    style: shape.form === "icon" ? {} : definedFields({ color: shape.appearance?.color }),
    ...(isGroup && { isGroup }),
    ...clues,
    ...definedFields({
      parent: parent?.shape.key,
      subtitle: nonEmpty(restOfLabel(label, name).replace(/\n+/g, "\n").trim()),
      sizes,
    }),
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
