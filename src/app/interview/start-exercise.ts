import type { Design } from "#src/core/design/document.ts";
import { type Exercise, exerciseGoal } from "#src/features/interview/model/progress/exercises.ts";
import { setAddingGoal } from "#src/features/interview/ui/goals/goal-form-state.ts";
import { persistGoals } from "#src/features/interview/ui/goals/goal-storage.ts";
import { navigate } from "../route.ts";
import { addDesign } from "../services.ts";

export const newSeed = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 1_000_000;

/** Saves a new design and opens an exercise on it. */
export async function startExercise(design: Design, type: Exclude<Exercise["type"], "repair">): Promise<void> {
  const id = await addDesign(design);
  if (type === "on-call") return navigate({ screen: "on-call", id, seed: newSeed() });
  // If the browser can't store the goal, the user can still enter one.
  if (!persistGoals(id, [exerciseGoal])) setAddingGoal(id, true);
  navigate({ screen: "design", id });
}
