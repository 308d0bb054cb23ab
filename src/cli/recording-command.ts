import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { analyzeRecording } from "#src/features/interview/model/evaluation/analyze-recording.ts";
import type { Level } from "#src/features/interview/model/questions/question.ts";
import { loadReferenceDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import { openInterviewFile } from "#src/features/interview/model/reading/open-interview-file.ts";
import { type Recording, removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { writeAiReview } from "#src/features/interview/model/report/ai-review.ts";
import { compareWithReference } from "#src/features/interview/model/report/compare-with-reference.ts";
import { buildInterviewReport } from "#src/features/interview/model/report/interview-report.ts";
import { summaryBlocks } from "#src/features/interview/model/report/summary-blocks.ts";
import { areaTitles, formatTally } from "#src/features/interview/model/rubric/areas.ts";
import { sourceLabels } from "#src/features/interview/model/rubric/review-item.ts";
import { summarizeInterview } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { decodeFileText, describeUndecodable } from "#src/io/decode-file-text.ts";
import { detectInterviewFormat } from "#src/io/interview-format.ts";
import { allLogos } from "#src/io/logos/all-logos.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { InvalidInputError, invalidFile } from "./cli-errors.ts";
import { toReviewJson } from "./interview-json.ts";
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

/** Prints the scores, next steps, and checks. Returns true if the final design misses a condition or has unread input. */
export async function evaluateRecording(file: string, options: RecordingOptions, print: Print): Promise<boolean> {
  const saved = await withFullQuestion(readRecordingFile(file, ", or --question for a design"), options.question);
  const recording = { ...saved, level: options.level ?? saved.level };
  const analysis = analyzeRecording(recording);
  const summary = summarizeInterview(recording, analysis);
  const { headline } = analysis;
  const unread = formatUnread(lastDesign(recording));
  for (const line of unread) printToStderr(`${file}: ${line}`);
  const lines = summary.areas.flatMap((area) => [
    "",
    `${areaTitles[area.id]}: ${formatTally(area)}`,
    ...area.items.map(({ isMet: holds, title: says, when, evidence: found, source }) => {
      const notes = joinNonEmpty([holds === null ? "" : sourceLabels[source], when], ", ");
      return formatVerdictLine(holds, `${says}${notes === "" ? "" : ` (${notes})`}: ${found.replaceAll("\n", " ")}`);
    }),
  ]);
  print(
    options.json
      ? formatJson(toReviewJson(recording, headline, summary))
      : [...writeText(summaryBlocks(summary)), "", headline, ...lines].join("\n"),
  );
  return (
    unread.length > 0 ||
    !analysis.isAttempted ||
    summary.items.some(({ kind, standing, isMet }) => kind === "condition" && standing === "wanted" && isMet === false)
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
  // A custom question can lack a reference, or name a template that doesn't exist.
  const reference = await loadReferenceDesign(recording.question).catch(() => null);
  const comparison = reference && compareWithReference({ recording, analysis, reference });
  const request = { recording, analysis, comparison, logos: allLogos, embedDesign: options.embedDesign };
  await writeDocument(options.out, buildInterviewReport(request), options);
}
