import { Circle, CircleAlert, CircleCheck, CircleQuestionMark, type LucideIcon } from "lucide-react";
import { type ReactElement, useRef } from "react";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { HandledByField } from "#src/editor/shared/journeys/handled-by-field.tsx";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import {
  confirmPathEvent,
  needsConfirmation,
  type PathState,
} from "#src/features/interview/model/evaluation/confirmations.ts";
import shared from "../interview.module.css";
import { useLog } from "../interview-context.ts";
import { focusCanvas } from "../prompt-card/card-focus.ts";
import { HelpText } from "../step-parts/step-section.tsx";
import styles from "./design-step.module.css";

/** Lists journeys. Opening one highlights its path on the canvas, and confirming it opens the next. */
export function PathList({ paths }: { readonly paths: readonly PathState[] }): ReactElement {
  const log = useLog();
  const session = useSessionCommands();
  const journeys = useSession(({ design }) => design.journeys);
  const selectedId = useUi(selectedJourneySlice);
  const list = useRef<HTMLUListElement>(null);

  function confirm(journey: string, index: number): void {
    log.add(confirmPathEvent(session.store.getState().design, journey));
    const next = paths.find((other) => other.journey !== journey && needsConfirmation(other));
    selectJourney(session, next?.journey ?? null);
    // The focused button is about to disappear.
    requestAnimationFrame(() => {
      const target = list.current?.querySelector("[data-confirm]") ?? list.current?.children[index]?.firstElementChild;
      if (target instanceof HTMLElement) target.focus();
      else focusCanvas();
    });
  }

  return (
    <ul ref={list} className={shared["verdicts"]}>
      {paths.map((state, index) => {
        const { journey, status } = state;
        const isOpen = journey === selectedId;
        return (
          <li key={journey} className={shared["verdict"]}>
            <button
              type="button"
              className={styles["row"]}
              aria-expanded={isOpen}
              onClick={() => selectJourney(session, isOpen ? null : journey)}
            >
              <StatusIcon status={status} />
              <span translate="no">{journeyName({ journeys }, journey)}</span>{" "}
              <small data-action={needsConfirmation(state) || undefined}>{statuses[status].label}</small>
            </button>
            {isOpen && (
              <div>
                <HandledByField journeyId={journey} hideConfirm={needsConfirmation(state)} />
                <RouteText {...state} />
                <Instructions {...state} />
                {needsConfirmation(state) && (
                  <Button size="small" variant="primary" data-confirm onClick={() => confirm(journey, index)}>
                    Confirm route
                  </Button>
                )}
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Names a route's components in call order, sync before async. */
export function RouteText({ path }: PathState): ReactElement | null {
  const design = useDesign();
  const ids = new Set([...(path?.stepByNode.keys() ?? []), ...(path?.nodeIds ?? [])]);
  for (const { source } of design.journeys.values()) ids.delete(source);
  return path && <span translate="no">{nodeNames(design, [...ids]).join(", ")}</span>;
}

function Instructions({ journey, status }: PathState): ReactElement | null {
  const isReadOnly = useIsReadOnly();
  const client = useSession(({ design }) => {
    const source = design.journeys.get(journey)?.source;
    return source === undefined ? null : nodeName(design, source);
  });
  if (isReadOnly || status === "invalid") return null;
  return (
    <HelpText>
      {client === null ? (
        "This journey was deleted. Undo the deletion to restore it."
      ) : (
        <>
          {status === "missing" && `Connect ${client} to the component that handles this journey. `}
          To add or remove a connection, point to it and click when its tooltip appears. If it's selected, press{" "}
          <Kbd keys="J" />. To edit each call, choose Sequence above the diagram.
        </>
      )}
    </HelpText>
  );
}

const statuses: Readonly<Record<PathState["status"], { readonly label: string; readonly Icon: LucideIcon }>> = {
  missing: { label: "No route yet", Icon: Circle },
  unconfirmed: { label: "Review route", Icon: CircleQuestionMark },
  changed: { label: "Review changed route", Icon: CircleQuestionMark },
  confirmed: { label: "Confirmed", Icon: CircleCheck },
  invalid: { label: "Diagram error", Icon: CircleAlert },
};

export function StatusIcon({ status }: Pick<PathState, "status">): ReactElement {
  const { Icon } = statuses[status];
  return <Icon className={styles["icon"]} data-status={status} aria-hidden="true" />;
}
