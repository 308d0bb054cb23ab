import type { Design } from "#src/core/design/document.ts";
import type { Exercise } from "#src/editor/home/practice-page.tsx";
import { setAddingGoal } from "#src/features/interview/ui/goals/goal-form-state.ts";
import { navigate } from "../route.ts";
import { addDesign, openAsNew } from "../services.ts";

export const newSeed = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % 1_000_000;

/** Saves a new design and opens an exercise on it. */
export async function startExercise(design: Design, exercise: Exercise): Promise<void> {
  if (exercise === "drill") return openAsNew(design, "practice");
  const id = await addDesign(design);
  if (exercise === "on-call") return navigate({ screen: "on-call", id, seed: newSeed() });
  setAddingGoal(id, true);
  navigate({ screen: "design", id });
}
