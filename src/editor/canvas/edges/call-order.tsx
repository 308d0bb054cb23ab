import { type CSSProperties, type PointerEvent, useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { hasStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import { setEdgeParallel } from "#src/analysis/editing/journeys/call-order.ts";
import type { Position } from "#src/core/design/document.ts";
import { boxAround, overlapsCentered } from "#src/core/design/geometry/box.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { lengthOf, moveAlong, tangentAt } from "#src/core/design/geometry/polyline.ts";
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
    () => (source === null || design === null || hasStepNumbers(design, catalog) ? [] : numberCalls(design, source)),
    [source, design],
  );
  // A highlighted journey has its own step numbers.
  const hasSteps = useJourneyRole(source ?? "") !== null;
  return numbers.length === 0 || hasSteps ? null : <CallNumbers numbers={numbers} />;
}

function CallNumbers({ numbers }: { readonly numbers: readonly NumberedCall[] }) {
  const session = useSessionCommands();
  const routes = useCanvas((state) => state.routes);
  const labels = useCanvas((state) => state.labels);
  const isFar = useCanvas((state) => state.detail !== "full");
  const isReadOnly = useIsReadOnly();
  const unitsPerPixel = useUnitsPerPixel();
  if (isFar) return null;
  const isParallel = (number: number) => numbers.filter((other) => other.number === number).length > 1;
  const positions = new Map<string, Position>();
  const size = { width: numberSize * unitsPerPixel, height: numberSize * unitsPerPixel };
  const taken = [...labels.values()].flatMap(labelBoxes);
  // Short branches choose first, because a number on a long one can slide further along it.
  for (const { id } of numbers.toSorted(ascending((call) => lengthOf(routes.get(call.id)?.branch ?? [])))) {
    const choices = callNumberPositions(routes.get(id), numberOffset * unitsPerPixel);
    const position = choices.find((choice) => !taken.some((box) => overlapsCentered(box, choice, size))) ?? choices[0];
    if (position === undefined) continue;
    positions.set(id, position);
    taken.push(boxAround(position, size));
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

/** Returns the positions for a number, best first: on its branch, and then beside it. */
function callNumberPositions(route: EdgeRoute | undefined, offset: number): readonly Position[] {
  if (route === undefined) return [];
  const step = offset / lengthOf(route.branch);
  const isBranch = route.sharedEnd === "source";
  const fractions = [Math.min(isBranch ? 0.35 : 0.5, step), ...[1.5, 2, 3, 4].map((count) => count * step)];
  const tangents = fractions.filter((fraction) => fraction < 0.8).map((fraction) => tangentAt(route.branch, fraction));
  // On a short edge, a number would cover the connection handle.
  const shifts = [...(isBranch || step < 0.5 ? [0] : []), 0.6, -0.6, 1, -1];
  return shifts.flatMap((shift) =>
    tangents.map(({ point, direction }) => moveAlong(point, { x: direction.y, y: -direction.x }, shift * offset)),
  );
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
