import type { Problem } from "../document.ts";
import { toProblem, type ValidationError } from "./validation-error.ts";

export const newerReleaseHint = "It may be from a newer release of Plimsoll. Reload or upgrade.";

/** Converts an error in saved or shared data. Unlike an edit, such data can come from another release. */
export function toFileProblem(error: ValidationError): Problem {
  const problem = toProblem(error);
  if (!error.isUnrecognized) return problem;
  return { ...problem, message: `${problem.message} ${newerReleaseHint}`, mayBeNewer: true };
}

export function suggestsNewerRelease({ mayBeNewer }: Pick<Problem, "mayBeNewer">): boolean {
  return mayBeNewer === true;
}

/** Chooses the error for a place that shows only one. A newer release can also explain the others. */
export function mainProblemOf(problems: readonly Problem[]): Problem | undefined {
  return problems.find(suggestsNewerRelease) ?? problems[0];
}
