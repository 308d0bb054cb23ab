import { type ChecklistQuestion, checklistQuestions } from "#src/core/design/failure-answers.ts";
import type { Consequence } from "../outage-impact-types.ts";
import type { WhatIf } from "../what-if.ts";
import type { AnswerState, Answers, ChecklistAnswer, NodeOutages } from "./checklist-answer.ts";
import { detectionAnswers } from "./checklist-detection.ts";
import { impactAnswers } from "./checklist-impact.ts";
import { preventionAnswers } from "./checklist-prevention.ts";
import { recoveryAnswers } from "./checklist-recovery.ts";
import { testingAnswers } from "./checklist-testing.ts";
import { type DrillContext, type OutageFacts, outageFacts } from "./outage-facts.ts";

export interface ChecklistItem {
  readonly question: ChecklistQuestion;
  readonly state: AnswerState;
  /** The user's answer, or the computed answer if the user gave none. */
  readonly text: string;
  readonly worked: ChecklistAnswer;
}

export const checklistGroups = [
  { title: "Detection", questions: checklistQuestions.slice(0, 3) },
  { title: "Impact", questions: checklistQuestions.slice(3, 6) },
  { title: "Recovery", questions: checklistQuestions.slice(6, 10) },
  { title: "Prevention", questions: checklistQuestions.slice(10, 13) },
  { title: "Testing", questions: checklistQuestions.slice(13) },
] as const;

export const checklistTitles: Readonly<Record<ChecklistQuestion, string>> = {
  failureSeen: "How do we detect a failure?",
  slowOrDown: "How do we distinguish a slowdown from an outage?",
  silentFailure: "How do we detect silent failures?",
  whatBreaks: "What breaks without it?",
  degradedMode: "Can the system run without it?",
  usersSee: "What do users see?",
  timeToDetect: "How long does detection take?",
  timeToRecover: "How long does recovery take?",
  automaticRecovery: "Does it recover automatically?",
  dataLost: "What data is lost?",
  redundancy: "Is it redundant?",
  isolation: "Does the failure spread?",
  limits: "Can it be overloaded?",
  tested: "Have we tested this failure?",
  runbook: "Is there a runbook?",
  lastFailover: "When was the last failover test?",
};

/**
 * Builds the failure checklist for a component. Returns null for groups, clients, and components that are already down.
 */
export function checklistOf(context: DrillContext, whatIf: WhatIf, id: string): readonly ChecklistItem[] | null {
  const facts = nodeOutagesOf(context, whatIf, id);
  if (facts === null) return null;
  const computed: Answers<ChecklistQuestion> = {
    ...detectionAnswers(facts),
    ...impactAnswers(facts),
    ...recoveryAnswers(facts),
    ...preventionAnswers(facts),
    ...testingAnswers(facts),
  };
  const userAnswers = facts.whole.node.failureAnswers?.checklist ?? {};
  return checklistQuestions.map((question) => {
    const answer = userAnswers[question]?.trim() === "" ? undefined : userAnswers[question];
    return {
      question,
      state: answer === undefined ? computed[question].state : "own",
      text: answer ?? computed[question].text,
      worked: computed[question],
    };
  });
}

export function countOpenQuestions(items: readonly ChecklistItem[]): number {
  return items.filter(({ state }) => state === "open").length;
}

const consequenceCache = new WeakMap<WhatIf, ReadonlyMap<string, Consequence>>();

/** Indexes the outage results by the outage's extent (such as one instance) and target ID. */
function consequencesOf(whatIf: WhatIf): ReadonlyMap<string, Consequence> {
  const cached =
    consequenceCache.get(whatIf) ??
    new Map(
      whatIf.consequences.map((consequence) => [`${consequence.loss.scope} ${consequence.loss.target}`, consequence]),
    );
  consequenceCache.set(whatIf, cached);
  return cached;
}

function nodeOutagesOf(context: DrillContext, whatIf: WhatIf, id: string): NodeOutages | null {
  const factsOf = (scope: "instance" | "part"): OutageFacts | null => {
    const found = consequencesOf(whatIf).get(`${scope} ${id}`);
    return found === undefined ? null : outageFacts(context, found);
  };
  const whole = factsOf("part");
  return whole === null ? null : { whole, smallest: factsOf("instance") ?? whole };
}
