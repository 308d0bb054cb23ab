import type { Evaluation } from "./evaluate-design.ts";
import type { CheckResult } from "./evaluate-test.ts";

/** Returns the next role, call rate, or key idea to ask about, in that order, because each can settle the later ones. */
export function openQuestionOf(evaluation: Evaluation | null): CheckResult["unclear"] {
  const open = evaluation?.conditions.flatMap(({ result }) => result.unclear ?? []);
  return open?.find(({ role }) => role) ?? open?.find(({ edge }) => edge) ?? open?.[0];
}
