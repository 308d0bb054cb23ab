import { X } from "lucide-react";
import { type JSX, Suspense } from "react";
import { capitalize } from "#src/core/util/format.ts";
import { selectedEntitySlice } from "#src/editor/shared/data-model/selected-entity.ts";
import { journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { numberingSlice } from "#src/editor/shared/journeys/numbering-state.ts";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { traceSlice } from "#src/editor/shared/journeys/trace-state.ts";
import { type BlastRadius, blastRadiusSlice, presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { closeQuestion } from "#src/editor/ui-store/open-question.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import styles from "./canvas-bars.module.css";
import { useCanvasTools } from "./canvas-context.ts";
import { JourneyBar } from "./journey/journey-bar.tsx";
import { useNewProposal } from "./proposals/use-new-proposal.ts";
import { useViewActions } from "./views/use-view-actions.ts";

const ViewTabs = lazyComponent(async () => (await import("./views/view-tabs.tsx")).ViewTabs, FailedOverlay);
const ProposalTabs = lazyComponent(
  async () => (await import("./proposals/proposal-tabs.tsx")).ProposalTabs,
  FailedOverlay,
);
const TraceBar = lazyComponent(
  async () => (await import("./trace/trace-bar.tsx")).TraceBar,
  () => <FailedOverlay />,
);
const NumberingBar = lazyComponent(
  async () => (await import("./trace/numbering-bar.tsx")).NumberingBar,
  () => <FailedOverlay />,
);
const EntityBar = lazyComponent(
  async () => (await import("./journey/entity-bar.tsx")).EntityBar,
  () => <FailedOverlay />,
);

/** The bars above the diagram that name its proposals, its views, its highlighted journey or entity, and its what-if marks. */
export function CanvasBars(): JSX.Element | null {
  useViewActions(useCanvasTools());
  useNewProposal(useSessionCommands());
  const hasProposals = useSession(({ stored }) => stored.proposals.size > 0);
  const hasViews = useSession(({ diagram }) => diagram.views.size > 0);
  const highlight = useUi(journeyHighlightSlice);
  const isPresenting = useUi(presentationSlice, (presentation) => presentation !== null);
  const [isSequenceOpen, selectedId] = [useUi(isSequenceOpenSlice), useSelectedRow()];
  const trace = useUi(traceSlice);
  const numbering = useUi(numberingSlice);
  const journeyId = isSequenceOpen ? selectedId : (highlight?.journeyId ?? null);
  // An interview's marks have no title, because its conversation explains them.
  const marks = useUi(blastRadiusSlice, (blast) => (blast?.title ? blast : null));
  const entityId = useUi(selectedEntitySlice);
  const entity = useSession(({ design }) => design.entities.get(entityId ?? ""));
  if (isPresenting || !(hasProposals || hasViews || journeyId || entity || marks || numbering || trace)) return null;
  return (
    <div className={styles["strip"]} data-over-drawing="">
      <Suspense fallback={<div className={styles["tabsSpace"]} />}>
        {hasProposals && !isSequenceOpen && <ProposalTabs />}
      </Suspense>
      <Suspense fallback={<div className={styles["tabsSpace"]} />}>
        {hasViews && !isSequenceOpen && <ViewTabs />}
      </Suspense>
      <Suspense fallback={<div className={styles["loadingTrace"]} />}>
        {trace && <TraceBar trace={trace} />}
        {numbering && <NumberingBar {...numbering} />}
      </Suspense>
      {journeyId !== null && trace === null && numbering === null && (
        <JourneyBar journeyId={journeyId} path={highlight?.path ?? null} />
      )}
      <Suspense>{entity && <EntityBar entity={entity} />}</Suspense>
      {marks && <MarkLegend {...marks} />}
    </div>
  );
}

function MarkLegend({ title, nodes }: BlastRadius): JSX.Element {
  const session = useSessionCommands();
  const roles = ["cause", "affected", "changed"].filter((role) =>
    [...nodes.values()].some((mark) => mark.role === role),
  );
  return (
    <section className={`${styles["bar"]} ${styles["legend"]}`} aria-label="Legend">
      <b>{title}</b>
      {roles.map((role) => (
        <span key={role} data-role={role}>
          {capitalize(role)}
        </span>
      ))}
      <button type="button" className={styles["close"]} aria-label="Clear marks" onClick={() => closeQuestion(session)}>
        <X size={14} />
      </button>
    </section>
  );
}
