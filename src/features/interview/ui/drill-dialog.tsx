import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { asIfFixedNote } from "#src/analysis/metrics/text/outcome-text.ts";
import type { DrillContext } from "#src/analysis/what-if/drill/outage-facts.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { BackgroundFailure } from "#src/editor/shared/failed-analysis/background-failure.tsx";
import { useWhatIf } from "#src/editor/shared/use-what-if.ts";
import { type DrillView, showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { AnswersPage } from "./answers-page.tsx";
import { ChecklistPage } from "./checklist-page.tsx";
import styles from "./drill.module.css";
import { PracticePage } from "./practice-page.tsx";

const pages = [
  { value: "answers", label: "Answers" },
  { value: "checklist", label: "Checklist" },
  { value: "practice", label: "Practice" },
] as const;

export interface DrillPageProps {
  readonly context: DrillContext;
  readonly whatIf: WhatIf;
  readonly view: DrillView;
  readonly onViewChange: (view: DrillView) => void;
}

/** The failure drill dialog, with computed answers, a checklist of open questions, and a practice mode. */
export function DrillDialog({ view }: { readonly view: DrillView }) {
  const session = useSessionCommands();
  const { whatIf, isComplete } = useWhatIf({ needsWhole: true });
  const design = useDesign();
  const report = useSession((state) => state.report);
  const context = useMemo(() => (report === null ? null : { design, catalog, report }), [design, report]);
  const Page = view.page === "answers" ? AnswersPage : view.page === "checklist" ? ChecklistPage : PracticePage;
  const onViewChange = (next: DrillView) => showDrill(session, next);
  return (
    <Dialog
      open
      onClose={() => showDrill(session, null)}
      title="Failure drill"
      description={`Computed from this design${report === null || report.load === 1 ? "" : ` at ${formatMultiple(report.load)} peak load`}. Your own answers are saved in the design.`}
      width="full"
    >
      <div className={styles["frame"]}>
        <SegmentedControl
          label="Failure drill view"
          value={view.page}
          options={pages}
          onChange={(page) => onViewChange({ ...view, page })}
        />
        {whatIf?.relieved && <p className={styles["note"]}>{asIfFixedNote(design, whatIf.relieved)}</p>}
        {context === null || whatIf === null || !isComplete ? (
          <AnalysisProgress />
        ) : (
          <Page context={context} whatIf={whatIf} view={view} onViewChange={onViewChange} />
        )}
      </div>
    </Dialog>
  );
}

function AnalysisProgress() {
  const running = useSession((state) => state.whatIf.progress);
  const failure = useSession((state) => state.whatIf.failure);
  if (failure !== null) return <BackgroundFailure type="whatIf" title="Couldn't analyze failures" />;
  const total = running?.total ?? null;
  return (
    <div className={styles["waiting"]}>
      <p className={styles["note"]}>Analyzing each component's failure…</p>
      <ProgressBar
        label="Failure analysis progress"
        value={running === null || total === null ? null : running.done / total}
      />
    </div>
  );
}
