import type { Problem } from "../document.ts";
import { toProblem, type ValidationError } from "./validation-error.ts";

export const newerReleaseHint = "It may be from a newer release of Plimsoll. Reload or upgrade.";

/** Converts an error in saved or shared data. Unlike an edit, such data can come from another release. */
export function toFileProblem(error: ValidationError): Problem {
  const message = error.isUnrecognized ? `${error.message} ${newerReleaseHint}` : error.message;
  return toProblem({ ...error, message });
}

export function suggestsNewerRelease({ message }: Pick<Problem, "message">): boolean {
  return message.endsWith(newerReleaseHint);
}

/** Chooses the error for a place that shows only one. A newer release can also explain the others. */
export function mainProblemOf(problems: readonly Problem[]): Problem | undefined {
  return problems.find(suggestsNewerRelease) ?? problems[0];
}
