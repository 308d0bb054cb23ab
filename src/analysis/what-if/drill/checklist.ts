import { type ChecklistQuestion, checklistQuestions } from "#src/core/design/failure-answers.ts";
import type { WhatIf } from "../what-if.ts";
import { answerers, type ChecklistAnswer } from "./checklist-answers.ts";
import { type DrillContext, outageFacts } from "./outage-facts.ts";

export interface ChecklistItem {
  readonly question: ChecklistQuestion;
  /** `own` means that the user entered the answer. */
  readonly state: ChecklistAnswer["state"] | "own";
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
  const [whole, instance] = ["part", "instance"].map((scope) => {
    const found = whatIf.consequences.find(({ loss }) => loss.scope === scope && loss.target === id);
    return found && outageFacts(context, found);
  });
  if (!whole) return null;
  return checklistQuestions.map((question) => {
    const worked = answerers[question](whole, instance ?? whole);
    const own = whole.node.failureAnswers?.checklist?.[question];
    return own?.trim() ? { question, state: "own", text: own, worked } : { question, ...worked, worked };
  });
}

export function countOpenQuestions(items: readonly ChecklistItem[]): number {
  return items.filter(({ state }) => state === "open").length;
}
