import { definedFields, excluding, idsOf, indexById, minBy, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { succeed } from "#src/core/util/result.ts";
import { omit, put } from "../commands/command-result.ts";
import { addNode } from "../commands/node-commands.ts";
import type { Command, Design, DesignNode, Position } from "../document.ts";
import { relativeBoxOf } from "../geometry/annotation-text.ts";
import { manhattanDistance, type Size, zeroPoint } from "../geometry/box.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import { nextId } from "../ids.ts";
import type { IsContainer, KindDirectory } from "../kind-directory.ts";
import { limits } from "../limits.ts";
import { uniqueNodeName } from "../names.ts";
import { columnGap, containerPadding, nodeSize, rowGap } from "../node-sizes.ts";
import { type Placements, withPlacements } from "../placements.ts";
import { absolutePosition, childrenOf, needsLayout, notesPinnedTo } from "../queries.ts";
import { closeGaps } from "./close-gaps.ts";
import type { SiblingSet } from "./find-siblings.ts";
import { setCollapsed } from "./set-collapsed.ts";

interface CollapseSiblingsArgs {
  readonly sets: readonly SiblingSet[];
  readonly kinds: KindDirectory;
}

/** A taller column of members doesn't fit on a laptop screen. */
const maxRows = 8;

/** Puts each set in a collapsed boundary, which affects no metric. A set that fills a boundary reuses it. */
export const collapseSiblings: Command<CollapseSiblingsArgs> = (design, { sets, kinds }) => {
  const { isContainer } = kinds;
  let current = design;
  for (const set of sets) {
    const members = set.flatMap(({ id }) => current.nodes.get(id) ?? []);
    const parent = current.nodes.get(members[0]?.parent ?? "");
    if (parent?.kind === "boundary" && childrenOf(current, parent.id).length === members.length) {
      current = setCollapsed(current, { ids: [parent.id], isCollapsed: true, isContainer });
      continue;
    }
    const id = nextId(current, "boundary");
    const name = uniqueNodeName(current, nameOfSet(members).slice(0, limits.labelLength - 8));
    const group: DesignNode = { id, kind: "boundary", name, ...definedFields({ parent: parent?.id }) };
    const added = addNode(current, { node: { ...group, collapsed: true }, kinds });
    if (!added.ok) return added;
    const placed = needsLayout(current) ? added.value : placeGroup(current, group, members, isContainer);
    const ids = new Set(idsOf(members));
    const nodes = [...placed.nodes.values()].map((node) => (ids.has(node.id) ? { ...node, parent: id } : node));
    const edges = [...placed.edges.values()].map((edge) =>
      edge.route !== undefined && (ids.has(edge.source) || ids.has(edge.target)) ? omit(edge, "route") : edge,
    );
    current = { ...placed, nodes: indexById(nodes), edges: indexById(edges) };
  }
  return succeed(current);
};

/** Puts the card where the most central member was, and closes the space that the others leave. */
function placeGroup(design: Design, group: DesignNode, members: SiblingSet, isContainer: IsContainer): Design {
  const positionOf = (node: DesignNode | undefined): Position => node?.position ?? zeroPoint;
  const central = minBy(members, (one) =>
    sumBy(members, (other) => manhattanDistance(positionOf(one), positionOf(other))),
  );
  const others = indexById(excluding([...design.nodes.values()], members));
  const vacated = members.map(({ id }) => ({ x: 0, y: 0, ...absolutePosition(design, id), ...nodeSize }));
  // Collapsing an empty group of a component's size makes space for the taller card.
  const standIn = { ...design, nodes: put(others, { ...group, position: positionOf(central), size: nodeSize }) };
  const closed = closeGaps(
    setCollapsed(standIn, { ids: [group.id], isCollapsed: true, isContainer }),
    vacated,
    isContainer,
  );
  const ordered = members.toSorted(
    (one, other) => positionOf(one).y - positionOf(other).y || positionOf(one).x - positionOf(other).x,
  );
  return withPlacements(
    { ...closed, nodes: new Map([...design.nodes, ...closed.nodes]) },
    stack(design, group.id, ordered),
  );
}

/** Arranges the members in columns, with space for their pinned notes. */
function stack(design: Design, groupId: string, members: SiblingSet): Placements {
  const rows = Math.ceil(members.length / Math.ceil(members.length / maxRows));
  const positions = new Map<string, Position>();
  let [x, y, right, bottom] = [0, 0, containerPadding.side - columnGap, 0];
  for (const [index, { id }] of members.entries()) {
    if (index % rows === 0) [x, y] = [right + columnGap, containerPadding.top];
    const bounds = boundingBoxOf([{ ...zeroPoint, ...nodeSize }, ...notesPinnedTo(design, id).map(relativeBoxOf)]);
    positions.set(id, { x: x - bounds.x, y: y - bounds.y });
    [right, bottom] = [Math.max(right, x + bounds.width), Math.max(bottom, y + bounds.height)];
    y += bounds.height + rowGap;
  }
  const size: Size = { width: right + containerPadding.side, height: bottom + containerPadding.bottom };
  return { positions, sizes: new Map([[groupId, size]]) };
}

/** Names a set by the words that most members have, such as "order consumers," or else after its first member. */
function nameOfSet(members: SiblingSet): string {
  const names = members.map(({ id, name = id }) => name);
  // Numbering such as "web1" or "web 1" isn't part of a word, but the digit in "S3" is.
  const words = names.map((name) =>
    name
      .replace(/(?<=\p{L}{3}|[\s_-])\d+$/u, "")
      .split(/[\s_-]+/)
      .filter(Boolean),
  );
  const [first = []] = words;
  const end = first.findIndex((word, index) => words.some((other) => other[index] !== word));
  const prefix = end < 0 ? first : first.slice(0, end);
  const endings = words.flatMap((all) => all.slice(prefix.length).slice(-1));
  const noun = endings.find((word) => endings.filter((other) => other === word).length > members.length / 2);
  if (noun !== undefined)
    return [...prefix, /[sxyh]$|ing$|[^a-z]$/i.test(noun) ? `${noun} group` : `${noun}s`].join(" ");
  return prefix.length > 0 ? `${prefix.join(" ")} group` : `${names[0]} and ${formatCount(names.length - 1)} more`;
}
