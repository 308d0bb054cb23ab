import { groupBy, indexById, lookUpAll, minBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { omit } from "./commands/command-result.ts";
import { moveNodes } from "./commands/move-nodes.ts";
import type { Design, Position } from "./document.ts";
import { edgesAmong } from "./fragment.ts";
import type { Box } from "./geometry/box.ts";
import { overlaps, zeroPoint } from "./geometry/box.ts";
import { collapsedViewOf } from "./geometry/collapsed-view.ts";
import { boundingBoxOf, sceneOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";
import type { Placement } from "./layout/grid-layout.ts";
import { shownSize } from "./layout/shown-size.ts";
import { withAnnotationMoves, withMarksPinned } from "./layout-annotations.ts";
import { growContainers } from "./place-new-nodes.ts";
import { absolutePosition, ancestorsOf, descendantsOf } from "./queries.ts";

type LayOut = (subgraph: Design) => Promise<Placement>;

/**
 * Lays out the selection, or else the whole design. Returns null if nothing moves.
 * @param layOut receives sibling nodes and their members, at their current positions
 */
export async function computeAutoLayout(
  design: Design,
  selected: ReadonlySet<string>,
  isContainer: IsContainer,
  layOut: LayOut,
): Promise<Placement | null> {
  const pinned = withMarksPinned(design, isContainer);
  const placement = await layOutNodes(pinned, selected, isContainer, layOut);
  return placement && withAnnotationMoves(design, pinned, placement, isContainer);
}

async function layOutNodes(
  design: Design,
  selected: ReadonlySet<string>,
  isContainer: IsContainer,
  layOut: LayOut,
): Promise<Placement | null> {
  let current = design;
  // Nodes in different containers get separate layouts, so that each stays in its container.
  for (const roots of groupBy(rootsOf(design, selected, isContainer), (id) => design.nodes.get(id)?.parent).values()) {
    const { subgraph, toPlacement } = prepareLayout(current, roots, isContainer);
    current = withPlacement(current, toPlacement(await layOut(subgraph)));
    current = withPlacement(current, growContainers(current, roots, isContainer));
  }
  const changed = [...current.nodes.values()].filter((node) => node !== design.nodes.get(node.id));
  if (changed.length === 0) return null;
  return {
    positions: new Map(changed.flatMap(({ id, position }) => (position ? [[id, position]] : []))),
    sizes: new Map(changed.flatMap(({ id, size }) => (size ? [[id, size]] : []))),
  };
}

function withPlacement(design: Design, placement: Placement): Design {
  const moved = moveNodes(design, placement);
  if (!moved.ok) throw new Error(moved.problem.message);
  return moved.value;
}

/** The subgraph to pass to the layout engine, and a function that maps the result back into the diagram. */
interface LayoutTask {
  readonly subgraph: Design;
  toPlacement(result: Placement): Placement;
}

/** Minimum gap between the laid-out nodes and fixed items. */
const clearance = 24;

/**
 * Prepares to lay out sibling nodes. Preserves the top-left corner. The other siblings and unpinned
 * notes stay fixed, and the result shifts as a block to avoid them.
 */
function prepareLayout(design: Design, roots: readonly string[], isContainer: IsContainer): LayoutTask {
  const { nodeBoxes, containers, annotations } = sceneOf(design, isContainer);
  const boxes = new Map([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
  const parent = design.nodes.get(roots[0] ?? "")?.parent;
  const included = new Set([...roots, ...roots.flatMap((id) => descendantsOf(design, id))]);
  const isRoot = new Set(roots);
  const nodes = [...design.nodes.values()]
    .filter(({ id }) => included.has(id))
    .map((node) => (isRoot.has(node.id) ? omit(node, "parent") : node));
  const edges = edgesAmong(design, included);
  const pinned = [...design.annotations.values()].filter(({ pinnedTo }) => included.has(pinnedTo ?? ""));
  const before = boundingBoxOf(lookUpAll(boxes, roots));
  const fixedBoxes = [
    ...[...boxes].flatMap(([id, box]) => (included.has(id) || design.nodes.get(id)?.parent !== parent ? [] : [box])),
    ...annotations.flatMap(({ annotation: { type, pinnedTo, parent }, box }) =>
      type === "frame" || type === "arrow" || included.has(pinnedTo ?? parent ?? "") ? [] : [box],
    ),
  ];

  return {
    subgraph: { ...design, nodes: indexById(nodes), edges: indexById(edges), annotations: indexById(pinned) },
    toPlacement({ positions, sizes }) {
      const laidOut = roots.flatMap((id): readonly Box[] => {
        const [at, node] = [positions.get(id), design.nodes.get(id)];
        return at && node ? [{ ...at, ...(sizes.get(id) ?? shownSize(node, isContainer)) }] : [];
      });
      const { x, y } = boundingBoxOf(laidOut);
      // Whole units prevent rounding errors from counting as a move on the next run.
      const shift = { x: Math.round(before.x) - x, y: Math.round(before.y) - y };
      const clear = findClearShift(
        laidOut.map((box) => moved(box, shift)),
        fixedBoxes,
        // A container grows only right and down.
        parent === undefined ? [1, -1] : [1],
      );
      const origin = (parent === undefined ? null : absolutePosition(design, parent)) ?? zeroPoint;
      const finalPositions = new Map(positions);
      for (const id of roots) {
        const at = positions.get(id);
        if (at === undefined) continue;
        finalPositions.set(id, { x: at.x + shift.x + clear.x - origin.x, y: at.y + shift.y + clear.y - origin.y });
      }
      return { positions: finalPositions, sizes };
    },
  };
}

/**
 * Returns the outermost nodes to lay out: the selection, the members of one selected container, or else all
 * nodes. Locked nodes stay fixed.
 */
function rootsOf(design: Design, selected: ReadonlySet<string>, isContainer: IsContainer): readonly string[] {
  const shown = collapsedViewOf(design).design.nodes;
  const chosen = [...selected].filter(
    (id) => shown.has(id) && !ancestorsOf(design, id).some((ancestor) => selected.has(ancestor)),
  );
  const [only = ""] = chosen;
  const { kind = "", collapsed = false } = design.nodes.get(only) ?? {};
  const isOneContainer = chosen.length === 1 && isContainer(kind) && !collapsed;
  const isUnlocked = (id: string) => design.nodes.get(id)?.locked !== true;
  if (isOneContainer)
    return [...design.nodes.values()].flatMap(({ id, parent }) => (parent === only && isUnlocked(id) ? [id] : []));
  if (chosen.length > 1) return chosen.filter(isUnlocked);
  return [...design.nodes.values()].flatMap(({ id, parent }) => (parent === undefined && isUnlocked(id) ? [id] : []));
}

const moved = (box: Box, by: Position): Box => ({ ...box, x: box.x + by.x, y: box.y + by.y });

/** Returns the shortest single-axis shift that moves the boxes clear of the fixed items. */
function findClearShift(boxes: readonly Box[], fixedBoxes: readonly Box[], signs: readonly (1 | -1)[]): Position {
  const shifts = (["x", "y"] as const).flatMap((axis) =>
    signs.map((sign): Position => {
      const distance = distanceToClear(boxes, fixedBoxes, axis, sign);
      return axis === "x" ? { x: distance * sign, y: 0 } : { x: 0, y: distance * sign };
    }),
  );
  return required(
    minBy(shifts, ({ x, y }) => Math.abs(x + y)),
    "a shift",
  );
}

function distanceToClear(boxes: readonly Box[], fixedBoxes: readonly Box[], axis: "x" | "y", sign: 1 | -1): number {
  const length = axis === "x" ? "width" : "height";
  let distance = 0;
  // The boxes move in only one direction, so each step permanently resolves one collision.
  for (let stepsLeft = fixedBoxes.length * boxes.length; stepsLeft >= 0; stepsLeft -= 1) {
    const at = axis === "x" ? { x: distance * sign, y: 0 } : { x: 0, y: distance * sign };
    const collision = findCollision(
      boxes.map((box) => moved(box, at)),
      fixedBoxes,
    );
    if (collision === null) return distance;
    const [box, other] = collision;
    distance +=
      sign === 1
        ? other[axis] + other[length] + clearance - box[axis]
        : box[axis] + box[length] + clearance - other[axis];
  }
  return distance;
}

function findCollision(boxes: readonly Box[], fixedBoxes: readonly Box[]): readonly [Box, Box] | null {
  for (const box of boxes) {
    const other = fixedBoxes.find((fixed) => overlaps(box, fixed));
    if (other !== undefined) return [box, other];
  }
  return null;
}
