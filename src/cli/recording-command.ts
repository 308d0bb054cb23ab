import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { idsOf, joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { analyzeRecording } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import { fetchQuestion } from "#src/features/interview/model/questions/load-model-answer.ts";
import { type Dimension, dimensions, type Level, levels } from "#src/features/interview/model/questions/question.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { openInterviewFile } from "#src/features/interview/model/recording/open-interview-file.ts";
import { type Recording, removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { writeAiReview } from "#src/features/interview/model/report/ai-review.ts";
import { compareWithReference } from "#src/features/interview/model/report/compare-with-reference.ts";
import { buildInterviewReport } from "#src/features/interview/model/report/interview-report.ts";
import { summaryBlocks } from "#src/features/interview/model/report/summary-blocks.ts";
import { allMet, dimensionTitles, type ReviewArea } from "#src/features/interview/model/round/assessment.ts";
import { areaTitles, formatTally } from "#src/features/interview/model/rubric/areas.ts";
import {
  type Criterion,
  evaluateCriteria,
  explainLevel,
  findLevel,
  type LevelResult,
} from "#src/features/interview/model/rubric/criteria.ts";
import { type ReviewItem, sourceLabels } from "#src/features/interview/model/rubric/review-item.ts";
import { type InterviewSummary, summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { decodeFileText, describeUndecodable } from "#src/io/decode-file-text.ts";
import { detectInterviewFormat } from "#src/io/interview-format.ts";
import { allLogos } from "#src/io/logos/all-logos.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { InvalidInputError, invalidFile } from "./cli-errors.ts";
import { readBytes } from "./read-design.ts";
import { resolveQuestion } from "./resolve-question.ts";
import { formatJson, type OutputFlags, type Print, printToStderr } from "./standard-streams.ts";
import { formatVerdictLine } from "./verdict-line.ts";
import { type DocumentOptions, documentExtensions, writeDocument } from "./write-document.ts";
import { requireExtension } from "./write-output.ts";

function readRecordingFile(file: string, hint = ""): Recording {
  const bytes = readBytes(file);
  if (decodeFileText(bytes) === null) throw invalidFile(file, [describeUndecodable()]);
  const result = detectInterviewFormat(bytes) === "recording" ? openInterviewFile(bytes) : null;
  if (result?.ok === false) throw invalidFile(file, result.problem);
  if (result !== null && "recording" in result.value) return result.value.recording;
  throw new InvalidInputError([
    `${file}: $: not an interview recording; expected a .plimsoll-interview.json file${hint}`,
  ]);
}

/** Replaces a candidate's copy with the full question. */
async function withFullQuestion(recording: Recording, name: string | undefined): Promise<Recording> {
  const { id, copyOf } = recording.question;
  if (name === undefined && copyOf === undefined) return recording;
  const question =
    (await fetchQuestion(name ?? copyOf ?? "")) ?? (name === undefined ? null : await resolveQuestion(name));
  if (question === null)
    printToStderr("The recording has a candidate's copy of the question. To score it in full, add --question FILE.");
  else if (question.id !== id)
    throw new InvalidInputError([`${name ?? copyOf}: $.id: not the recording's question; expected "${id}"`]);
  return { ...recording, question: question ?? recording.question };
}

export async function formatAiReview(file: string, question?: string): Promise<string> {
  const recording = await withFullQuestion(readRecordingFile(file), question);
  return writeAiReview({ recording, analysis: analyzeRecording(recording) }).trimEnd();
}

interface RecordingOptions extends OutputFlags {
  readonly question?: string;
  readonly level?: Level;
}

/** Uses the field names of the released JSON format. */
function toEvidenceJson(item: ReviewItem) {
  const { id, kind, dimension, title, isMet, evidence, atMs, when, at, supposed, cause, isHelped, standing } = item;
  const released = { id, kind, dimension, says: title, holds: isMet, found: evidence, atMs, when, at, supposed };
  return { ...released, cause, isHelped, standing, source: item.source, area: item.area, advice: item.advice };
}

/** The released format has a computed level, which the review and the text output don't show. */
interface LeveledSummary extends InterviewSummary {
  readonly criteria: readonly Criterion[];
}

const areas: readonly ReviewArea[] = ["problem-navigation", "solution-design", "technical-depth"];

/** The released format has a level per area. An area without a decided criterion has none. */
function findAreaLevel(area: ReviewArea | undefined, { criteria }: LeveledSummary): LevelResult {
  const own = criteria.filter((criterion) => criterion.area === area);
  // Scope and estimates are conditions for senior level, but too little evidence for a level of their own.
  const isAssessed = area !== "problem-navigation" && own.some(({ id, isMet }) => id !== "unaided" && isMet !== null);
  return isAssessed ? findLevel(own) : { level: null, label: "Not assessed", gaps: [] };
}

/** Each dimension's score at each level, from junior to staff, and its area if it counts toward the level. */
const markScales: Readonly<Record<Dimension, readonly [readonly number[], ReviewArea?]>> = {
  scope: [[2, 2, 3, 4]],
  numbers: [[2, 3, 3, 3]],
  structure: [[2, 3, 3, 3], "solution-design"],
  data: [[2, 2, 3, 4], "solution-design"],
  scale: [[2, 3, 3, 4], "solution-design"],
  failure: [[1, 2, 3, 4], "solution-design"],
  reasons: [[2, 2, 3, 4], "technical-depth"],
  communication: [[2, 3, 3, 4]],
};

/** The released format has a score per dimension, which restates the level of the dimension's area. */
function toMarkJson(dimension: Dimension, summary: LeveledSummary, practiced: Level) {
  const [scores, area] = markScales[dimension];
  const { level, label, gaps } = findAreaLevel(area, summary);
  return {
    dimension,
    proposed: level ? scores[levels.indexOf(level)] : allMet(gaps) === false ? 1 : null,
    wanted: scores[levels.indexOf(practiced)],
    sentence: `${dimensionTitles[dimension]}: ${label}.`,
    evidence: summary.items.filter((item) => item.dimension === dimension).map(toEvidenceJson),
  };
}

function toAreaJson(area: ReviewArea, summary: LeveledSummary) {
  const { level, label } = findAreaLevel(area, summary);
  const items = summary.items.filter((item) => item.area === area);
  const sources = unique(items.map(({ source }) => sourceLabels[source])).join(", ");
  return { area, level, label, sources, evidence: idsOf(items) };
}

function describePurpose([item]: readonly ReviewItem[], criteria: readonly Criterion[]): string {
  if (item === undefined) return "Isn't a scored check";
  return `Counts toward ${criteria.find(({ items }) => items.includes(item))?.level ?? item.from} level`;
}

function toReviewJson(summary: LeveledSummary, isAttempted: boolean) {
  const { basis, criteria, nextSteps } = summary;
  const result = findLevel(criteria);
  return {
    scores: summary.areas.map(({ id, met, total, isSkipped }) => ({ id, met, total, isSkipped })),
    levelReached: result.level,
    explanation: isAttempted ? explainLevel(result) : "The interview ended without a design, so there's no level.",
    basis,
    criteria: criteria.map(({ id, level, title, isMet, items }) => ({
      id,
      level,
      title,
      isMet,
      evidence: idsOf(items),
    })),
    areas: areas.map((area) => toAreaJson(area, summary)),
    nextSteps: nextSteps.map(({ items, ...step }) => ({
      ...step,
      purpose: describePurpose(items, criteria),
      evidence: idsOf(items),
    })),
    missedPoints: summary.missedPoints,
    feedback: summary.feedback,
  };
}

/** Prints the scores, next steps, and checks. Returns true if the final design misses a criterion or has unread input. */
export async function evaluateRecording(file: string, options: RecordingOptions, print: Print): Promise<boolean> {
  const saved = await withFullQuestion(readRecordingFile(file, ", or --question for a design"), options.question);
  const recording = { ...saved, level: options.level ?? saved.level };
  const { level, question } = recording;
  const analysis = analyzeRecording(recording);
  const measured = summarizeInterview(recording, analysis);
  const summary = { ...measured, criteria: evaluateCriteria(measured, recording) };
  const { headline, loadLimits } = analysis;
  const unread = formatUnread(lastDesign(recording));
  for (const line of unread) printToStderr(`${file}: ${line}`);
  const jsonOutput = {
    format: "plimsoll-judgement",
    version: 1,
    question: question.id,
    level,
    headline,
    carried: loadLimits,
    marks: dimensions.map((dimension) => toMarkJson(dimension, summary, level)),
    review: toReviewJson(summary, analysis.isAttempted),
  };
  const lines = summary.areas.flatMap((area) => [
    "",
    `${areaTitles[area.id]}: ${formatTally(area)}`,
    ...area.items.map(({ isMet: holds, title: says, when, evidence: found, source }) => {
      const notes = joinNonEmpty([holds === null ? "" : sourceLabels[source], when], ", ");
      return formatVerdictLine(holds, `${says}${notes === "" ? "" : ` (${notes})`}: ${found.replaceAll("\n", " ")}`);
    }),
  ]);
  print(
    options.json ? formatJson(jsonOutput) : [...writeText(summaryBlocks(summary)), "", headline, ...lines].join("\n"),
  );
  return (
    unread.length > 0 ||
    !analysis.isAttempted ||
    summary.items.some(
      (item) => item.kind === "condition" && ["wanted", "highest"].includes(item.standing) && item.isMet === false,
    )
  );
}

interface ReportOptions extends DocumentOptions {
  readonly out: string;
  readonly question?: string;
  readonly withPrivate?: boolean;
  readonly embedDesign?: boolean;
}

export async function writeInterviewReport(file: string, options: ReportOptions): Promise<void> {
  // Validate the file extension before the slow evaluation.
  requireExtension(options.out, documentExtensions);
  const saved = await withFullQuestion(readRecordingFile(file), options.question);
  const recording = options.withPrivate === true ? saved : removePrivateEvents(saved);
  const analysis = analyzeRecording(recording);
  // A custom question can lack a reference, or name a template that this release doesn't have.
  const reference = await loadReferenceDesign(recording.question).catch(() => null);
  const comparison = reference && compareWithReference({ recording, analysis, reference });
  const request = { recording, analysis, comparison, logos: allLogos, embedDesign: options.embedDesign };
  await writeDocument(options.out, buildInterviewReport(request), options);
}
