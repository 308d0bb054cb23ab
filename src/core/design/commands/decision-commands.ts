import { succeed } from "#src/core/util/result.ts";
import { decisionsByFindingKey, findingKey } from "../accepted-findings.ts";
import { decisionSchema, nodeSchema } from "../design-schema.ts";
import type { Command, Decision, DesignNode, FindingRef } from "../document.ts";
import type { ChecklistQuestion, FailureAnswers, FailureExtent, FailureStep } from "../failure-answers.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { nextId } from "../ids.ts";
import { limits } from "../limits.ts";
import { longText } from "../schema-builders.ts";
import {
  applyIfValid,
  checkNewRecord,
  checkRecord,
  omit,
  put,
  recordPath,
  reject,
  rejectUnknownId,
  without,
} from "./command-result.ts";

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
  const decision: Decision = { id, title: title.slice(0, limits.labelLength), text, accepts };
  const errors = new ValidationErrorList();
  const checked =
    existing === undefined
      ? checkNewRecord(design, "decisions", decisionSchema, decision, limits.decisions, errors)
      : checkRecord(decisionSchema, decision, recordPath(design, "decisions", id), errors);
  return applyIfValid(errors, () => ({ ...design, decisions: put(design.decisions, checked ?? decision) }));
};

export const removeDecisions: Command<{ readonly ids: readonly string[] }> = (design, { ids }) => {
  const unknown = ids.find((id) => !design.decisions.has(id));
  if (unknown !== undefined) return rejectUnknownId("decisions", unknown);
  return succeed({ ...design, decisions: without(design.decisions, new Set(ids)) });
};

/** Identifies a failure response step or a checklist question. */
export type FailureQuestion =
  | { readonly of: FailureExtent; readonly question: FailureStep }
  | { readonly of: "checklist"; readonly question: ChecklistQuestion };

export type SetFailureAnswerArgs = FailureQuestion & { readonly id: string; readonly text: string };

/** Saves the user's answer to a failure question. Blank text reverts to the computed answer. */
export const setFailureAnswer: Command<SetFailureAnswerArgs> = (design, { id, of, question, text }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const { [of]: existing, ...others } = node.failureAnswers ?? {};
  const answers = new Map(Object.entries(existing ?? {}));
  if (text.trim() === "") answers.delete(question);
  else answers.set(question, text);
  const failureAnswers: FailureAnswers = answers.size === 0 ? others : { ...others, [of]: Object.fromEntries(answers) };
  const changed: DesignNode =
    Object.keys(failureAnswers).length === 0 ? omit(node, "failureAnswers") : { ...node, failureAnswers };
  const errors = new ValidationErrorList();
  checkRecord(nodeSchema, changed, recordPath(design, "nodes", id), errors);
  return applyIfValid(errors, () => ({ ...design, nodes: put(design.nodes, changed) }));
};

/** Sets the rationale for a node. Blank text clears it. */
export const setReason: Command<{ readonly id: string; readonly reason: string }> = (design, { id, reason }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const errors = new ValidationErrorList();
  checkShape(longText, reason, [...recordPath(design, "nodes", id), "reason"], errors);
  const changed: DesignNode = reason.trim() === "" ? omit(node, "reason") : { ...node, reason };
  return applyIfValid(errors, () =>
    node.reason === changed.reason ? design : { ...design, nodes: put(design.nodes, changed) },
  );
};
