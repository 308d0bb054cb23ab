import { X } from "lucide-react";
import { type ReactElement, type ReactNode, useMemo, useState } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { formatMissedPoint, type MissedPoints } from "#src/features/interview/model/deep-dives/self-assessment.ts";
import { countConfirmations } from "#src/features/interview/model/evaluation/confirmations.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { NextStep } from "#src/features/interview/model/rubric/next-steps.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { CorrectionButton } from "../design-step/correction-button.tsx";
import { useReviewState } from "../interview-context.ts";
import { NoteList } from "../scoring/notes.tsx";
import { DiagramImage } from "./diagram-image.tsx";
import { Evidence } from "./evidence.tsx";
import { FeedbackCards } from "./feedback-cards.tsx";
import { ResultsCard } from "./results-card.tsx";
import styles from "./review-page.module.css";

interface SummaryPageProps {
  readonly summary: InterviewSummary;
  readonly progress: ReactNode;
}

export function SummaryPage({ summary, progress }: SummaryPageProps): ReactElement {
  const { recording, endMs, analysis } = useReviewState((state) => state);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Only a new end time or route can change the final design.
  const design = useMemo(() => lastDesign(recording), [endMs, countConfirmations(recording)]);
  const [outlined, setOutlined] = useState<readonly string[]>([]);
  return (
    <div className={styles["summary"]}>
      <div className={styles["column"]}>
        <ResultsCard {...summary} />
        <FeedbackCards feedback={summary.feedback} />
        <NextSteps steps={summary.nextSteps} onShow={setOutlined} />
        {summary.missedPoints.length > 0 && <MissedPointList topics={summary.missedPoints} />}
        <Evidence summary={summary} onShow={({ at }) => setOutlined(at)} />
        {progress}
        <NoteList recording={recording} onGoTo={(_, at) => setOutlined(at)} />
      </div>
      <section className={styles["panel"]} aria-label="Final design">
        <header>
          <h2>Final design</h2>
          <CorrectionButton roles={summary.roles} check={{ isMet: null, at: outlined }} />
        </header>
        <p>{analysis?.headline}</p>
        <DiagramImage design={design} label="Final design" selected={outlined} />
      </section>
    </div>
  );
}

function MissedPointList({ topics }: { readonly topics: readonly MissedPoints[] }): ReactElement {
  return (
    <section className={styles["missed"]} aria-label="Missed points">
      <h2>
        Missed points <small>Self-assessed, not scored</small>
      </h2>
      {topics.map(({ id, title, points }) => (
        <div key={id}>
          <h3>{title}</h3>
          <ul>
            {points.map((point) => (
              <li key={point}>
                <X role="img" aria-label="Missed:" /> {formatMissedPoint(point)}
              </li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

interface NextStepsProps {
  readonly steps: readonly NextStep[];
  readonly onShow: (nodeIds: readonly string[]) => void;
}

/** The list starts with one step from each area. */
const shortListLength = 5;

function NextSteps({ steps, onShow }: NextStepsProps): ReactElement {
  const [showsAll, setShowsAll] = useState(false);
  return (
    <section className={styles["next"]} aria-label="Next steps">
      <h2>Next steps</h2>
      {steps.length === 0 && <p>Plimsoll found no gaps in what it assessed.</p>}
      <ol>
        {steps.slice(0, showsAll ? undefined : shortListLength).map(({ change, why, where, at }) => (
          <li key={change + why}>
            <b>{change}</b>{" "}
            {at.length === 0 ? (
              where
            ) : (
              <button type="button" title="Outline in the diagram" onClick={() => onShow(at)}>
                {where}
              </button>
            )}{" "}
            · {why}
          </li>
        ))}
      </ol>
      {steps.length > shortListLength && (
        <Button size="small" variant="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? "Show fewer" : `Show all ${steps.length}`}
        </Button>
      )}
    </section>
  );
}
