import { type CSSProperties, type PointerEvent, useMemo } from "react";
import type { Position } from "#src/core/design/document.ts";
import { distanceBetween, routeLength } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { setEdgeParallel } from "#src/core/editing/journeys/call-order.ts";
import { pointAlong } from "#src/core/metrics/simulation/request-dot-position.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useJourneyRole } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { followPointer } from "#src/editor/widgets/follow-pointer.ts";
import { useCanvas } from "../canvas-context.ts";
import { CanvasPortal } from "../portals.tsx";
import { useUnitsPerPixel } from "../react-flow-viewport.ts";
import { type NumberedCall, numberCalls, parallelCallsLabel, sequentialCallLabel } from "./call-numbers.ts";
import styles from "./call-order.module.css";

/** Distance from the node to the call number, in pixels. It's far enough to clear the connection handle. */
const numberOffset = 36;
const numberSize = 18;

/** Shows the execution order (1, 2, 3) on the selected node's outgoing calls. Parallel calls share a number. */
export function CallOrder() {
  const source = useSession(({ selectedNodes, selectedEdges }) =>
    selectedNodes.size === 1 && selectedEdges.size === 0 ? ([...selectedNodes][0] ?? null) : null,
  );
  const design = useSession((state) => (source === null ? null : state.design));
  const numbers = useMemo(
    () => (source === null || design === null ? [] : numberCalls(design, source)),
    [source, design],
  );
  // A highlighted journey has its own step numbers.
  const hasSteps = useJourneyRole(source ?? "") !== null;
  return numbers.length === 0 || hasSteps ? null : <CallNumbers numbers={numbers} />;
}

function CallNumbers({ numbers }: { readonly numbers: readonly NumberedCall[] }) {
  const session = useSessionCommands();
  const routes = useCanvas((state) => state.routes);
  const isFar = useCanvas((state) => state.detail !== "full");
  const isReadOnly = useIsReadOnly();
  const unitsPerPixel = useUnitsPerPixel();
  if (isFar) return null;
  const isParallel = (number: number) => numbers.filter((other) => other.number === number).length > 1;
  const positions = new Map<string, Position>();
  const lengthOf = ({ id }: NumberedCall) => routeLength(routes.get(id)?.branch ?? []);
  // Short branches choose first, because a number on a long one can slide further along it.
  for (const { id } of numbers.toSorted(ascending(lengthOf))) {
    const choices = [1, 1.5, 2, 3].flatMap(
      (step) => callNumberPosition(routes.get(id), step * numberOffset * unitsPerPixel) ?? [],
    );
    const isFree = (choice: Position) =>
      [...positions.values()].every((other) => distanceBetween(choice, other) >= numberSize * unitsPerPixel);
    const position = choices.find(isFree) ?? choices[0];
    if (position !== undefined) positions.set(id, position);
  }
  return (
    <CanvasPortal>
      {numbers.map(({ id, number, target }) => {
        const position = positions.get(id);
        if (position === undefined) return null;
        const style = {
          transform: `translate(${position.x}px, ${position.y}px) translate(-50%, -50%) scale(${unitsPerPixel})`,
        };
        return (
          <span
            key={id}
            data-call={id}
            className={`nopan nodrag ${styles["number"]}`}
            style={style as CSSProperties}
            title={`Call ${number}: ${target}. Drag onto another number to run both in parallel${isParallel(number) ? ", or drag away to run this call sequentially" : ""}.`}
            onPointerDown={(event) => (isReadOnly ? undefined : dragCallNumber(session, id, isParallel(number), event))}
          >
            {number}
          </span>
        );
      })}
    </CanvasPortal>
  );
}

/**
 * Returns the point at a distance along a branch. On a short edge, it returns a point offset from the midpoint to avoid
 * the connection handle.
 */
function callNumberPosition(route: EdgeRoute | undefined, offset: number): Position | null {
  const points = route?.branch ?? [];
  const length = routeLength(points);
  if (route?.sharedEnd === "source") return pointAlong(points, Math.min(0.35, offset / length));
  const position = length === 0 ? null : pointAlong(points, Math.min(0.5, offset / length));
  const [first, second] = points;
  if (position === null || offset < length / 2 || first === undefined || second === undefined) return position;
  return first.x === second.x
    ? { x: position.x + offset * 0.6, y: position.y }
    : { x: position.x, y: position.y - offset * 0.6 };
}

function dragCallNumber(session: Session, id: string, isParallel: boolean, downEvent: PointerEvent<HTMLElement>): void {
  if (downEvent.button !== 0) return;
  downEvent.stopPropagation();
  downEvent.preventDefault();
  const badge = downEvent.currentTarget;
  followPointer(
    ({ clientX, clientY }) => {
      const zoom = badge.getBoundingClientRect().width / badge.offsetWidth;
      badge.style.translate = `${(clientX - downEvent.clientX) / zoom}px ${(clientY - downEvent.clientY) / zoom}px`;
    },
    ({ clientX, clientY }, isCommitted) => {
      badge.style.translate = "";
      if (!isCommitted) return;
      const other = document
        .elementsFromPoint(clientX, clientY)
        .map((element) => element.getAttribute("data-call"))
        .find((found) => found !== null && found !== id);
      const isAway = Math.hypot(clientX - downEvent.clientX, clientY - downEvent.clientY) > badge.offsetWidth;
      if (other != null) session.runOrNotify(parallelCallsLabel, setEdgeParallel, { id, with: other });
      else if (isParallel && isAway) session.runOrNotify(sequentialCallLabel, setEdgeParallel, { id, with: null });
    },
  );
}
