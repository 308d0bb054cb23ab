import { formatEffectLabel } from "#src/analysis/what-if/format-effect.ts";
import { questionOf } from "#src/analysis/what-if/saved-questions.ts";
import { addScenario } from "#src/core/design/commands/scenario-commands.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { showQuestion } from "#src/editor/ui-store/open-question.ts";
import { useSessionCommands } from "../ui-store/use-session.ts";

/** Effects start after this warm-up period, so that a run shows behavior before and after them. */
const defaultStartSeconds = 10;

/** Returns a function that saves effects as a scenario in one undo step and opens it as a question. */
export function useSaveScenario(): (effects: readonly ScenarioEffect[]) => void {
  const session = useSessionCommands();
  return (effects) => {
    const design = session.getDesign();
    const id = nextId(design, "scenario");
    const name = effects.map((effect) => formatEffectLabel(design, effect)).join(", ");
    const timed = effects.map((effect) => ({ ...effect, atMs: effect.atMs ?? defaultStartSeconds * 1000 }));
    // Without a stored name, the title follows its components when they're renamed or deleted.
    const error = session.run("Save scenario", addScenario, { scenario: { id, effects: timed } });
    if (error !== null) {
      session.notify("problem", error);
      return;
    }
    showQuestion(session, questionOf({ effects: timed }), { savedId: id });
    session.notify("info", `Saved scenario "${name}".`);
  };
}
