import { useState } from "react";
import { capitalize } from "#src/core/util/format.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import type { RecordingAnalysis } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { dimensions } from "#src/features/interview/model/questions/question.ts";
import { candidate, type Recording } from "#src/features/interview/model/recording/recording.ts";
import {
  type Cell,
  type ComparisonSection,
  compareRecordings,
  compareScorers,
} from "#src/features/interview/model/report/compare-recordings.ts";
import { dimensionRubrics, formatScore } from "#src/features/interview/model/rubric/rubric.ts";
import { filterForViewer } from "#src/features/interview/model/rubric/scorers.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { ResultIcon } from "../condition-results.tsx";
import { candidateName, describeInterview } from "../describe-interview.ts";
import styles from "./compare.module.css";

export interface ComparedInterview extends StoredInterview {
  readonly analysis: RecordingAnalysis;
  /** The URL of the interview's review. */
  readonly href: string;
}

/** Compares interviews on the same question. If several interviewers scored one, also shows where they disagree. */
export function ComparePage({ interviews }: { readonly interviews: readonly ComparedInterview[] }) {
  const [showsOthers, setShowsOthers] = useState(false);
  const visible = interviews.map((item) => ({
    ...item,
    recording: showsOthers && item.me !== candidate ? item.recording : filterForViewer(item.recording, item.me),
  }));
  const hasHiddenScores = visible.some(
    ({ recording, me }, index) =>
      me !== candidate && recording.events.length < (interviews[index]?.recording.events.length ?? 0),
  );
  const nameOf = (recording: Recording, index: number) => candidateName(recording) || `Interview ${index + 1}`;
  const headers = visible.map(({ recording, href }, index) => ({
    name: nameOf(recording, index),
    about: describeInterview({ ...recording, people: [] }),
    href,
  }));
  return (
    <main className={styles["page"]}>
      <h1>{interviews[0]?.recording.question.title}: comparison</h1>
      <p>A requirement's cell shows the minute from which it stayed met. Interviews aren't ranked.</p>
      {hasHiddenScores && (
        <Banner
          actions={
            <Button size="small" onClick={() => setShowsOthers(true)}>
              Show without scoring
            </Button>
          }
        >
          Other interviewers' scores are hidden until you submit yours.
        </Banner>
      )}
      {visible.map(({ recording }, index) => (
        <ScorerComparison key={recording.id} recording={recording} name={nameOf(recording, index)} />
      ))}
      {compareRecordings(visible).map((rows) => (
        <ComparisonTable key={rows.title} {...rows} headers={headers} />
      ))}
    </main>
  );
}

function ScorerComparison({ recording, name }: { readonly recording: Recording; readonly name: string }) {
  const { markers, apart } = compareScorers(recording);
  if (markers.length < 2) return null;
  const rows = dimensions.map((dimension) => ({
    id: dimension,
    label: `${dimensionRubrics[dimension].title}${apart.includes(dimension) ? ": scores differ by 2 or more" : ""}`,
    isHighlighted: apart.includes(dimension),
    cells: markers.map(({ scores }) => {
      const score = scores.get(dimension);
      return { text: score === undefined ? "Not scored" : `${capitalize(formatScore(score.step))}\n${score.words}` };
    }),
  }));
  const recommendations = markers.map(({ submission }) => ({ text: submission?.recommendation ?? "Not submitted" }));
  return (
    <ComparisonTable
      title={`Interviewer scores for ${name}`}
      headers={markers}
      rows={[...rows, { id: "advice", label: "Recommendation", cells: recommendations }]}
    />
  );
}

interface ComparisonTableProps {
  readonly title: string;
  readonly rows: readonly (ComparisonSection["rows"][number] & { readonly isHighlighted?: boolean })[];
  readonly headers: readonly { readonly name: string; readonly about?: string; readonly href?: string }[];
}

function ComparisonTable({ title, rows, headers }: ComparisonTableProps) {
  const columns = headers.map((header, index) => ({ ...header, at: index }));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need focus to scroll a wide table.
    <section className={styles["rows"]} aria-label={title} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{title}</th>
            {columns.map(({ at: index, name, about, href }) => (
              <th key={index} scope="col">
                {href === undefined ? name : <a href={href}>{name}</a>} <small>{about}</small>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, label, cells, isHighlighted }) => (
            <tr key={id} data-strong={isHighlighted}>
              <th scope="row">{label}</th>
              {columns.map(({ at: index }) => (
                <td key={index}>
                  <CellContent text="" {...cells[index]} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function CellContent({ passed, text }: Cell) {
  if (passed === undefined) return text;
  return (
    <span>
      <ResultIcon passed={passed} /> {text || (passed === null ? "not assessed" : passed ? "met" : "not met")}
    </span>
  );
}
