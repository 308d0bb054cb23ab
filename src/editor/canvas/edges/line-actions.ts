import { kindDirectory } from "#library/catalog.ts";
import { adjustLine, type LineChanges } from "#src/core/design/commands/adjust-line.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Command, DesignEdge } from "#src/core/design/document.ts";
import { zeroPoint } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { fractionNear } from "#src/core/design/geometry/polyline.ts";
import { drawnNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { sides } from "#src/core/design/style/style.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { type CanvasTools, getSelectedEdge } from "../canvas-context.ts";
import { resolveArrowRoute } from "./arrow-nodes.ts";
import { bendOf, bentTo } from "./line-gestures.ts";

type Line = DesignEdge | Annotation;
type Adjustment = (line: Line, route: EdgeRoute) => LineChanges;

const automaticRoute: LineChanges = {
  route: undefined,
  sourceSide: undefined,
  targetSide: undefined,
  labelAt: undefined,
  bend: undefined,
  course: undefined,
};

function getSelectedLine(state: SessionState): Line | null {
  const [id = ""] = state.selectedNodes;
  const arrow = state.diagram.annotations.get(id);
  return state.selectedNodes.size === 1 && arrow?.type === "arrow" && !arrow.locked ? arrow : getSelectedEdge(state);
}

function selectedGroupLines({ diagram, selectedEdges }: SessionState): readonly string[] {
  return [...selectedEdges].filter((id) => diagram.edges.get(id)?.groupEnds !== undefined);
}

const splitLines: Command<readonly string[]> = (design, ids) =>
  applyEach(design, ids, (current, id) =>
    adjustLine(current, { id, changes: { ...automaticRoute, groupEnds: undefined }, kinds: kindDirectory }),
  );

function requireLine(state: SessionState): string | null {
  return requireEditable(state) ?? (getSelectedLine(state) ? null : "Select one connection or unlocked arrow first.");
}

/** The keyboard equivalents of dragging a line's ends, label, and middle. */
export function lineActions({ session, canvas }: CanvasTools): readonly Action[] {
  const action = (id: string, name: string, adjust: Adjustment): Action => ({
    id,
    name,
    group: "edit",
    keywords: ["connection", "arrow"],
    disabledReason: requireLine,
    run() {
      const line = getSelectedLine(session.getState());
      if (line === null) return;
      const { routes, boxes, groups } = canvas.getState();
      const route =
        "type" in line ? resolveArrowRoute(line, boxes, (end) => drawnNodeOf(groups.design, end)) : routes.get(line.id);
      if (route)
        session.runOrNotify(name, adjustLine, { id: line.id, changes: adjust(line, route), kinds: kindDirectory });
    },
  });
  const nextSide =
    (key: "sourceSide" | "targetSide"): Adjustment =>
    (line) => {
      const side = sides[line[key] === undefined ? 0 : sides.indexOf(line[key]) + 1];
      session.notify("info", side === undefined ? "The side is now automatic." : `Pinned to the ${side} side.`);
      return { [key]: side, route: undefined };
    };
  const moveLabel =
    (tenths: number): Adjustment =>
    ({ id, labelAt }, { points }) => {
      const placed = canvas.getState().labels.get(id);
      const from = labelAt ?? (placed === undefined ? 0.5 : fractionNear(points, placed.center));
      return { labelAt: clamp(Math.round(10 * from) + tenths, 1, 9) / 10 };
    };
  return [
    action("pin-line-start", "Pin line start to next side", nextSide("sourceSide")),
    action("pin-line-end", "Pin line end to next side", nextSide("targetSide")),
    action("move-label-back", "Move label toward start", moveLabel(-1)),
    action("move-label-forward", "Move label toward end", moveLabel(1)),
    action("bend-left", "Bend line left", (_, route) => bentTo(bendOf(route, zeroPoint) - 24)),
    action("bend-right", "Bend line right", (_, route) => bentTo(bendOf(route, zeroPoint) + 24)),
    {
      id: "split-group-line",
      name: "Split line to group",
      group: "edit",
      keywords: ["connection", "arrow", "members"],
      disabledReason: (state) =>
        requireEditable(state) ??
        (selectedGroupLines(state).length > 0 ? null : "Select a line that ends at a group first."),
      run: () => void session.runOrNotify("Split line to group", splitLines, selectedGroupLines(session.getState())),
    },
    {
      ...action("free-route", "Reset line route", () => automaticRoute),
      keywords: ["pinned", "line", "straighten", "unpin"],
      disabledReason(state) {
        const isAdjusted = Object.keys(getSelectedLine(state) ?? {}).some((key) => key in automaticRoute);
        return requireLine(state) ?? (isAdjusted ? null : "This route is already automatic.");
      },
    },
  ];
}
