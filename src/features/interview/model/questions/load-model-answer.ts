import type { ModelAnswer } from "./model-answer.ts";

const files = import.meta.glob<ModelAnswer>("./answers/*.answer.json", { import: "default" });

/** Returns a built-in question's model answer. Repair questions have none. */
export async function loadModelAnswer(id: string): Promise<ModelAnswer | undefined> {
  return files[`./answers/${id}.answer.json`]?.();
}
