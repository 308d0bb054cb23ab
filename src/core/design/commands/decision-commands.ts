import { nonEmpty } from "#src/core/util/collections.ts";
import { decisionsByFindingKey, findingKey } from "../accepted-findings.ts";
import type { Command, FindingRef } from "../document.ts";
import type { ChecklistQuestion, FailureAnswers, FailureExtent, FailureStep } from "../failure-answers.ts";
import { nextId } from "../ids.ts";
import { limits } from "../limits.ts";
import { applyEach, nonBlank, recordPath, reject, withField } from "./command-result.ts";
import { removeRecord, setNodeField, setRecord } from "./edit-record.ts";

interface AcceptFindingArgs {
  readonly finding: FindingRef;
  /** The finding's current title, stored to make the file readable. */
  readonly title: string;
  readonly reason: string;
}

/** Records a decision to accept a finding. If the finding is already accepted, updates the reason. */
export const acceptFinding: Command<AcceptFindingArgs> = (design, { finding: { rule, at }, title, reason }) => {
  const accepts: FindingRef = { rule, at };
  const existing = decisionsByFindingKey(design).get(findingKey(accepts));
  const id = existing?.id ?? nextId(design, "accepted");
  const text = reason.trim();
  if (text === "") {
    const path = [...recordPath(design, "decisions", id), "text"];
    return reject({
      code: "bad-value",
      path,
      message: "The reason is empty.",
      expected: "a reason for accepting the risk",
    });
  }
  return setRecord(design, "decisions", { id, title: title.slice(0, limits.labelLength), text, accepts });
};

export const removeDecisions: Command<{ readonly ids: readonly string[] }> = (design, { ids }) =>
  applyEach(design, new Set(ids), (changed, id) => removeRecord(changed, "decisions", id));

/** Identifies a failure response step or a checklist question. */
export type FailureQuestion =
  | { readonly of: FailureExtent; readonly question: FailureStep }
  | { readonly of: "checklist"; readonly question: ChecklistQuestion };

export type SetFailureAnswerArgs = FailureQuestion & { readonly id: string; readonly text: string };

/** Saves the user's answer to a failure question. Blank text reverts to the computed answer. */
export const setFailureAnswer: Command<SetFailureAnswerArgs> = (design, { id, of, question, text }) => {
  const before: FailureAnswers = design.nodes.get(id)?.failureAnswers ?? {};
  const answers = withField<Record<string, string>, string>({ ...before[of] }, question, nonBlank(text));
  return setNodeField(design, id, "failureAnswers", nonEmpty(withField(before, of, nonEmpty(answers))));
};

/** Sets the rationale for a node. Blank text clears it. */
export const setReason: Command<{ readonly id: string; readonly reason: string }> = (design, { id, reason }) =>
  setNodeField(design, id, "reason", nonBlank(reason));
