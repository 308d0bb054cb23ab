import { findById } from "#src/core/util/collections.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { dimensions } from "../questions/question.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import { describeEstimateError } from "../round/estimates.ts";
import { roundOf } from "../round/interview-round.ts";
import { type ReviewItem, sourceLabels } from "../rubric/review-item.ts";
import { dimensionRubrics, formatScore } from "../rubric/rubric.ts";
import { type Scorer, scorersOf } from "../rubric/scorers.ts";
import { summarizeInterview } from "../rubric/summarize-interview.ts";

export interface Cell {
  readonly text: string;
  /** Omitted if the cell is neither a pass nor a fail. */
  readonly passed?: boolean | null;
}

/** A comparison table with one row per item and one column per person. */
export interface ComparisonSection {
  readonly title: string;
  readonly rows: readonly { readonly id: string; readonly label: string; readonly cells: readonly Cell[] }[];
}

/** Compares interviews that use the same question. There's no total score or ranking. */
export function compareRecordings(
  analyzed: readonly { readonly recording: Recording; readonly analysis: RecordingAnalysis }[],
): readonly ComparisonSection[] {
  const columns = analyzed.map(({ recording, analysis }) => ({
    recording,
    numbers: roundOf(recording.events).numbers,
    ...summarizeInterview(recording, analysis),
  }));
  type Column = (typeof columns)[number];
  const rowsOf = (kind: ReviewItem["kind"], formatCell = (one: ReviewItem, _: Column) => one.when) => {
    const all = columns.flatMap(({ items }) => items.filter((one) => one.kind === kind));
    return [...new Map(all.map(({ id, title }) => [id, title]))].map(([id, title]) => ({
      id,
      label: title,
      cells: columns.map((column): Cell => {
        const one = findById(column.items, id);
        return one === undefined ? { text: "not covered" } : { passed: one.isMet, text: formatCell(one, column) };
      }),
    }));
  };
  const formatEstimateError = ({ id, when }: ReviewItem, { recording, numbers }: Column) => {
    const expected = recording.question.numbers.find((number) => `number ${number.id}` === id);
    const estimate = numbers.get(expected?.id ?? "")?.value ?? null;
    return expected === undefined || estimate === null ? when : describeEstimateError(estimate, expected.value);
  };
  const scoreRows = dimensions.map((dimension) => ({
    id: dimension,
    label: dimensionRubrics[dimension].title,
    cells: columns.map(({ recording }) => {
      const set = scorersOf(recording).flatMap(({ id, name, scores: own }) => {
        const assessment = own.get(dimension);
        return assessment === undefined
          ? []
          : `${id === candidate ? "Self-assessment" : name}: ${formatScore(assessment.step)}`;
      });
      return { text: set.join("\n") };
    }),
  }));
  const levelRows = [
    { id: "overall", label: "Overall", cells: columns.map(({ label, basis }) => ({ text: `${label}\n${basis}` })) },
    ...(columns[0]?.areas ?? []).map(({ area, title }, index) => ({
      id: area,
      label: title,
      cells: columns.map(({ areas }) => ({ text: `${areas[index]?.label}\n${areas[index]?.sources}`.trim() })),
    })),
  ];
  return [
    { title: "Level reached", rows: levelRows },
    { title: "Requirements", rows: rowsOf("condition") },
    { title: "Clarifying questions", rows: rowsOf("topic") },
    { title: "Estimates", rows: rowsOf("number", formatEstimateError) },
    { title: "Other steps", rows: rowsOf("step", ({ source, isMet }) => (isMet === null ? "" : sourceLabels[source])) },
    { title: "Curveballs", rows: rowsOf("curve ball") },
    { title: "Scores", rows: scoreRows.filter(({ cells }) => cells.some(({ text }) => text !== "")) },
  ].filter(({ rows }) => rows.length > 0);
}

/** Score differences this large are flagged for discussion. */
const disagreementThreshold = 2;

/** Returns a recording's interviewers and the dimensions on which their scores differ by 2 or more. */
export function compareScorers(recording: Recording) {
  const scorers = scorersOf(recording).filter(({ id, scores }) => id !== candidate && scores.size > 0);
  const disputed = dimensions.filter((dimension) => {
    const scores = scorers.flatMap(({ scores }: Scorer) => scores.get(dimension)?.step ?? []);
    return Math.max(...scores) - Math.min(...scores) >= disagreementThreshold;
  });
  return { markers: scorers, apart: disputed };
}
