import { changeScopeOf } from "#src/core/design/change-scope.ts";
import { findById } from "#src/core/util/collections.ts";
import { proseQuestion } from "../deep-dives/branches.ts";
import { conditionGap, type DiagramFindings, type Gap, gapTier, rankGaps } from "../evaluation/rank-gaps.ts";
import { gapHints } from "../hints/design-hints.ts";
import { flattenTest } from "../questions/journey-keywords.ts";
import { appliesAtLevel, type Test } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import type { FollowUpQuestion } from "../round/follow-up-question.ts";
import type { Round } from "../round/interview-round.ts";
import { keyIdeaQuestion } from "../round/key-idea-question.ts";

const questionIdOf = ({ id }: Gap): string => `gap ${id}`;

/** A risk isn't scored, and a diagram can't show every sound fix, so an answer in words also settles it. */
export const isRiskQuestion = ({ id }: FollowUpQuestion): boolean => id.startsWith("gap risk ");

/** States the symptom, without the fix. */
function describeGap(gap: Gap, recording: Recording): string {
  const { title, condition } = gap;
  if (condition?.result.holds !== false) return `${title}.`;
  if (condition.result.isOfOverload && condition.test.type === "finding") return `At peak load, ${title}.`;
  const tests = flattenTest(condition.test);
  if (condition.result.isMissing || tests.some(({ type }) => type === "setting"))
    return describeMissing(gap, recording);
  return tests.every(canQuote) ? `${title}. The requirement is “${condition.says}”.` : `${title}.`;
}

/** A number or a route means little without its requirement, but the one behind a number of visits names a cache. */
const canQuote = (test: Test): boolean => (test.type === "figure" ? test.figure !== "visits" : test.type === "has");

/** To name what's missing would give the fix away, unless the name only says what a store is for. */
function describeMissing(gap: Gap, recording: Recording): string {
  const { kind, roles = [] } = recording.question;
  if (kind === "repair") return "That doesn't fix the incident yet.";
  const role = findById(roles, /^missing @([^,]+)/.exec(gap.cause)?.[1]);
  if (role?.name.endsWith(" store")) return `I don't see a suitable ${role.name} in your diagram.`;
  return `Something is missing from your diagram. ${gapHints(recording, gap).texts[1]}`;
}

const toQuestion = (problem: string): string => (problem.endsWith("?") ? problem : `${problem} What would you change?`);

/** Returns a question for each gap that wasn't raised yet, worst first. */
export function openGaps(findings: DiagramFindings, recording: Recording, round: Round): readonly FollowUpQuestion[] {
  return unaskedGaps(findings, recording, round).map((gap) => gapQuestion(gap, recording));
}

function gapQuestion(gap: Gap, recording: Recording): FollowUpQuestion {
  return (
    keyIdeaQuestion(recording.question, gap.condition?.result.keyIdea) ?? {
      ...proseQuestion(questionIdOf(gap), toQuestion(describeGap(gap, recording))),
      about: gap.at,
      worked: gap.condition ? "" : gap.advice,
      idea: `${gap.title}. ${gap.advice}`,
    }
  );
}

/** A model answer can accept a risk, such as a click that's counted twice, so only a person raises one against it. */
function unaskedGaps(findings: DiagramFindings, recording: Recording, round: Round): readonly Gap[] {
  const raisesRisks = round.isLed || recording.question.answer === undefined;
  return rankGaps(findings, recording.level)
    .filter(({ condition }) => raisesRisks || condition !== undefined)
    .filter((gap) => !round.questions.has(gapQuestion(gap, recording).id));
}

export function describeNoGap({ conditions }: DiagramFindings, { question, level }: Recording): string {
  const required = conditions.filter(({ from }) => appliesAtLevel(from, level));
  if (required.some(({ result }) => result.keyIdea !== undefined)) return "I see no other gap in your diagram.";
  if (required.some(({ result }) => result.holds === null))
    return "I see no gap in your diagram, although I can't check all of it yet.";
  return question.kind === "repair" ? "Your change fixes the incident." : "I see no gap in your diagram.";
}

/** Returns a question's gap as it stands now, or undefined if it's closed. An undecided requirement stays open. */
export function findQuestionGap({ conditions, risks }: DiagramFindings, asked: FollowUpQuestion): Gap | undefined {
  const open = conditions.filter(({ result }) => result.holds !== true).map(conditionGap);
  return [...open, ...risks].find((gap) => questionIdOf(gap) === asked.id);
}

export interface GapVerdict {
  readonly isClosed: boolean;
  readonly text: string;
}

/** Says whether the diagram's changes closed a gap. A change that opens a worse one, such as a deletion, doesn't. */
export function checkGap(
  findings: DiagramFindings,
  asked: FollowUpQuestion,
  recording: Recording,
  round: Round,
): GapVerdict {
  const stillOpen = (text: string): GapVerdict => ({ isClosed: false, text });
  const gap = findQuestionGap(findings, asked);
  if (gap !== undefined) {
    const problem = describeGap(gap, recording);
    const isEdited = isEditedSinceQuestion(recording);
    if (gap.condition === undefined)
      return stillOpen(
        isEdited
          ? "I can't tell from the diagram if that fixes it. Describe your fix, or take a hint to see how to draw one."
          : "Describe your fix, or draw it.",
      );
    if (asked.text.startsWith(problem))
      return stillOpen(isEdited ? "That doesn't fix it yet." : "Answer by changing the diagram.");
    return stillOpen(gap.condition?.result.holds === null ? `I can't tell yet. ${problem}` : `Not yet. ${problem}`);
  }
  const original = findings.conditions.map(conditionGap).find((one) => questionIdOf(one) === asked.id);
  const worse = unaskedGaps(findings, recording, round).find((other) => gapTier(other) < gapTier(original ?? {}));
  if (worse !== undefined) return stillOpen(`That leaves a bigger problem. ${describeGap(worse, recording)}`);
  const undecided = findings.conditions.find(({ result }) => result.holds === null);
  // A risk also disappears if its route is cut.
  if (original === undefined && undecided) return stillOpen(`I can't tell yet. ${undecided.result.found}.`);
  return { isClosed: true, text: "That fixes it." };
}

function isEditedSinceQuestion({ events }: Recording): boolean {
  const since = events.slice(events.findLastIndex(({ type }) => type === "asked"));
  return since.some((event) => event.type === "design" && !event.cause && changeScopeOf(event.change) !== "drawing");
}
