import { type ReactElement, type ReactNode, useMemo, useState } from "react";
import { countConfirmations } from "#src/features/interview/model/evaluation/confirmations.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { CorrectionButton } from "../design-step/correction-button.tsx";
import { useReviewState } from "../interview-context.ts";
import { NoteList } from "../scoring/notes.tsx";
import { DiagramImage } from "./diagram-image.tsx";
import { Evidence } from "./evidence.tsx";
import { LevelCard } from "./level-card.tsx";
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
        <LevelCard {...summary} />
        <section className={styles["next"]} aria-label="Next steps">
          <h2>Next steps</h2>
          {summary.nextSteps.length === 0 && <p>Try another question.</p>}
          <ol>
            {summary.nextSteps.map(({ change, why, where, at }) => (
              <li key={change}>
                <b>{change}</b>{" "}
                {at.length === 0 ? (
                  where
                ) : (
                  <button type="button" title="Outline in the diagram" onClick={() => setOutlined(at)}>
                    {where}
                  </button>
                )}{" "}
                · {why}
              </li>
            ))}
          </ol>
        </section>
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
