import { existsSync, statSync } from "node:fs";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { readingOf } from "#src/features/interview/model/evaluation/analyzed-design.ts";
import { evaluateConditions, isScored } from "#src/features/interview/model/evaluation/conditions.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { describeReading } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { designToQuestion } from "#src/features/interview/model/goals/design-to-question.ts";
import { hasOwnJourneys, type Level, type Question } from "#src/features/interview/model/questions/question.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { withPromptJourneys } from "#src/features/interview/model/steps/own-journeys.ts";
import { detectInterviewFormat } from "#src/io/interview-format.ts";
import { exitCodeFor, InvalidInputError } from "./cli-errors.ts";
import { toConditionJson } from "./interview-json.ts";
import { listQuestions } from "./list-questions.ts";
import { prepareDesign, readBytes, readDesign } from "./read-design.ts";
import { resolveQuestion } from "./resolve-question.ts";
import { formatJson, type OutputFlags, type Print, print, printToStderr } from "./standard-streams.ts";
import { formatVerdictLine } from "./verdict-line.ts";
import { writeOutput } from "./write-output.ts";

export interface EvaluateOptions extends OutputFlags {
  readonly question?: string;
  readonly level?: Level;
}

/** Lists the interview questions, or prints one question with its prompt and clarifying details. */
export async function printQuestions(
  id: string | undefined,
  { json = false, search = "" }: OutputFlags & { readonly search?: string },
): Promise<void> {
  if (id === undefined) return print(listQuestions(search, json));
  const question = await resolveQuestion(id);
  if (json) return print(formatJson(question));
  const { title, asks, facts, numbers } = question;
  print(
    [
      title,
      asks,
      "",
      ...Object.entries(facts).map(([topic, fact]) => `${topic}: ${fact?.says ?? ""}`),
      "",
      ...numbers.map((number) => `${number.asks}? ${number.from}`),
    ].join("\n"),
  );
}

/** Doesn't look into a pipe, which can be read only once. */
const isRecordingFile = (file: string): boolean =>
  existsSync(file) && statSync(file).isFile() && detectInterviewFormat(readBytes(file)) === "recording";

/** Evaluates a recording or a design. Returns exit code 1 if `check` is set and a criterion is missed. */
export async function evaluateFile(file: string, options: EvaluateOptions, print: Print): Promise<number> {
  const isMissed =
    options.question === undefined || isRecordingFile(file)
      ? await (await import("./recording-command.ts")).evaluateRecording(file, options, print)
      : await evaluateDesign(file, await resolveQuestion(options.question), options, print);
  return exitCodeFor(options.check && isMissed);
}

/**
 * Prints the assumed paths and roles, and each criterion as met, missed, or unknown. Returns true if any criterion is
 * missed.
 */
async function evaluateDesign(
  file: string,
  question: Question,
  options: EvaluateOptions,
  print: Print,
): Promise<boolean> {
  const typed = await readDesign(file);
  const given = await loadSpec(question);
  const spec = !hasOwnJourneys(question) ? given : hasTraffic(typed) ? typed : withPromptJourneys(given);
  const design = adoptJourneys(typed, spec);
  const analyzed = analyzeRequest({ design, question, spec });
  // This throws with the errors that prevent the analysis, if there are any.
  if (analyzed === null) prepareDesign(file, design);
  const reading = readingOf(analyzed);
  const results = evaluateConditions(analyzed, question, spec, options.level);
  if (options.json) {
    print(formatJson(results.map((condition) => toConditionJson(condition, reading))));
  } else {
    const routes = [...design.journeys.values()].map(({ route }) => route);
    const unused = [...typed.journeys.values()]
      .filter(({ route }) => route !== undefined && !routes.includes(route))
      .map(({ id, name = id }) => `${name} matches no journey of the question, so its route is ignored.`);
    const assumed = [...unused, ...describeReading(design, reading)].map((line) => `${"assumed".padEnd(11)} ${line}`);
    // A check that waits for an answer fails `--check`, so it's listed too.
    const listed = results.filter(({ isGeneral, result }) => isScored(isGeneral, result.holds) || result.unclear);
    const verdicts = listed.map(({ says, result: { holds, found, advice, cause, capsLevel } }, index) => {
      const first = listed.slice(0, index).find(({ result }) => cause !== undefined && result.cause === cause);
      const details = first
        ? [`Same cause as above: ${first.result.found}.`]
        : [`${found}.`, advice, capsLevel && "This is a major flaw."];
      return formatVerdictLine(holds, joinNonEmpty([`${says}.`, ...details], " "));
    });
    print([...assumed, ...verdicts].join("\n"));
  }
  // The CLI is not interactive, so a condition that fails on the assumed role or rate doesn't pass the check.
  return findUnread(typed) !== null || results.some(({ result }) => result.holds === false || result.unclear);
}

export async function createQuestion(file: string, out: string, force: boolean): Promise<void> {
  const design = await readDesign(file);
  // This throws with the errors that prevent the analysis, if there are any.
  prepareDesign(file, design);
  const result = designToQuestion({ design: withLayout(design), goals: [] });
  if (!result.ok) throw new InvalidInputError([`${file}: $: ${result.problem}`]);
  writeOutput(out, result.value.text, force);
  for (const miss of result.value.misses) printToStderr(`${file}: the design misses a check: ${miss}`);
}
