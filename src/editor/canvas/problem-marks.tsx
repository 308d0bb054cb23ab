import { CircleAlert } from "lucide-react";
import type { JSX } from "react";
import { useShallow } from "zustand/react/shallow";
import type { Problem } from "#src/core/design/document.ts";
import { bottomOf } from "#src/core/design/geometry/box.ts";
import { locateProblem, type ProblemLocation } from "#src/editor/shared/problem-list.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas } from "./canvas-context.ts";
import type { CanvasState } from "./canvas-state.ts";
import { CanvasPortal } from "./portals.tsx";
import styles from "./problem-marks.module.css";

/** Marks each component and connection that has an error that prevents analysis. */
export function ProblemMarks(): JSX.Element[] {
  const problems = useSession((state) => state.analysisProblems);
  // An error's path is an index into the design that was analyzed, so it's wrong for a later revision.
  const design = useSession(({ design, analysisProblems, reportRevision, modelRevision }) =>
    analysisProblems.length > 0 && reportRevision === modelRevision ? design : null,
  );
  const marks = new Map<string, JSX.Element>();
  for (const problem of problems) {
    const location = design && locateProblem(design, problem.path);
    if (location === null || location.table === "journeys" || marks.has(location.id)) continue;
    marks.set(location.id, <ProblemMark key={location.id} problem={problem} location={location} />);
  }
  return [...marks.values()];
}

function anchorOf({ boxes, routes, groups }: CanvasState, location: ProblemLocation) {
  const id = groups.shownAs.get(location.id) ?? location.id;
  if (routes.has(id)) return routes.get(id)?.label;
  const box = boxes.get(id);
  return box && { x: box.x + box.width / 2, y: bottomOf(box) };
}

function ProblemMark({ problem, location }: { readonly problem: Problem; readonly location: ProblemLocation }) {
  const session = useSessionCommands();
  const anchor = useCanvas(useShallow((state: CanvasState) => anchorOf(state, location)));
  const unitsPerPixel = useCanvas((state) => state.unitsPerPixel);
  if (anchor === undefined) return null;
  return (
    <CanvasPortal>
      <button
        type="button"
        className={classNames(styles["mark"], "nodrag", "nopan")}
        style={{ left: anchor.x, top: anchor.y, scale: unitsPerPixel }}
        onClick={(event) => {
          // The canvas would treat the click as one on its background, and clear the selection.
          event.stopPropagation();
          showSettings(session, location.table, location.id);
        }}
      >
        <CircleAlert size={14} role="img" aria-label="Error:" />
        <span>{problem.message}</span>
      </button>
    </CanvasPortal>
  );
}
