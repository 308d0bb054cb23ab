import type { Problem } from "#src/core/design/document.ts";

export type EditProblem = Pick<Problem, "message"> & Partial<Problem>;

export function describeProblem({ message, expected }: EditProblem): string {
  return expected ? `${message} Expected ${expected}.` : message;
}
