import { Plus } from "lucide-react";
import { useState } from "react";
import { lastChangeMs } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import { describeEffect, formatEffectTiming } from "#src/analysis/what-if/format-effect.ts";
import { savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import { updateScenario } from "#src/core/design/commands/scenario-commands.ts";
import type { Design, Scenario, ScenarioEffect } from "#src/core/design/document.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { EffectForm } from "./effect-form.tsx";
import { withEffect, withNewEffect, withoutEffect } from "./scenario-edits.ts";
import { ScenarioTimeline } from "./scenario-timeline.tsx";
import styles from "./scenarios.module.css";

interface ScenarioDetailsProps {
  readonly design: Design;
  readonly scenario: Scenario;
}

/** The timeline has at least six steps, and three after the last change. */
const axisStepMs = 10_000;

/** Edits a scenario's effects. Each change is one undo step. */
export function ScenarioDetails({ design, scenario }: ScenarioDetailsProps) {
  const { run } = useSessionCommands();
  const [expandedIndex, setExpandedIndex] = useState<number | null>(null);
  const [error, setError] = useState<string | null>(null);
  const { effects = [] } = scenario;
  const title = savedQuestionTitle(design, scenario);
  const runMs = axisStepMs * Math.max(6, Math.ceil(lastChangeMs(effects) / axisStepMs) + 3);
  const isReadOnly = useIsReadOnly();

  const toggle = (index: number): void => setExpandedIndex(index === expandedIndex ? null : index);

  function save(label: string, next: Scenario, gesture?: string): void {
    setError(run(label, updateScenario, { scenario: next }, gesture));
  }

  /** Saves typed input. Returns any error, so that the field can show it next to the rejected text. */

  function change(index: number, effect: ScenarioEffect): void {
    save(`Change ${title}`, withEffect(scenario, index, effect), `${scenario.id} effect ${index}`);
  }

  return (
    <fieldset className={styles["editor"]} aria-label="Timeline" disabled={isReadOnly}>
      <ScenarioTimeline
        design={design}
        scenario={scenario}
        runMs={runMs}
        selectedIndex={expandedIndex}
        onSelect={toggle}
        onChange={change}
      />
      <ol className={styles["effects"]} aria-label={`Effects of ${title}`}>
        {effects.map((effect, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: Effects have no ID, so the index identifies them.
          <li key={index}>
            <button
              type="button"
              className={styles["line"]}
              aria-expanded={index === expandedIndex}
              onClick={() => toggle(index)}
            >
              <span>{describeEffect(design, effect)}</span>
              <span className={styles["when"]}>{formatEffectTiming(effect)}</span>
            </button>
            {index === expandedIndex ? (
              <FieldScope value={`scenario ${scenario.id} ${index}`}>
                <EffectForm
                  design={design}
                  effect={effect}
                  onChange={(next) => change(index, next)}
                  onCommit={(next) =>
                    run(`Change ${title}`, updateScenario, { scenario: withEffect(scenario, index, next) })
                  }
                  onRemove={() => {
                    save(`Remove an effect from ${title}`, withoutEffect(scenario, index));
                    setExpandedIndex(null);
                  }}
                />
              </FieldScope>
            ) : null}
          </li>
        ))}
      </ol>
      <Button
        size="small"
        icon={<Plus size={14} />}
        onClick={() => {
          save(`Add an effect to ${title}`, withNewEffect(design, scenario, runMs));
          setExpandedIndex(effects.length);
        }}
      >
        Add effect
      </Button>
      {error === null ? null : (
        <p role="alert" className={styles["refusal"]}>
          {error}
        </p>
      )}
    </fieldset>
  );
}
