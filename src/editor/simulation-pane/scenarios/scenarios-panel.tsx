import { ChevronDown, ChevronRight, Play, Plus } from "lucide-react";
import { useState } from "react";
import { catalog } from "#library/catalog.ts";
import { addScenario } from "#src/core/design/commands/scenario-commands.ts";
import type { Design, Scenario } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { schedulePlayback } from "#src/core/metrics/simulation/playback-schedule.ts";
import { describeEffect, formatEffectTiming } from "#src/core/what-if/format-effect.ts";
import { simulateScenario } from "#src/editor/shared/simulate.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { appliesTo } from "./effect-choices.ts";
import { ScenarioDetails } from "./scenario-details.tsx";
import { scenarioName, withNewEffect } from "./scenario-edits.ts";
import styles from "./scenarios.module.css";

const kindOf = (kind: string) => catalog.get(kind);
const runLengthMs = ({ effects = [] }: Scenario): number => schedulePlayback(effects, 0).seconds * 1000;

/** Lists the design's saved scenarios, to simulate or edit them. */
export function ScenariosPanel() {
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const isReadOnly = useIsReadOnly();
  const [expanded, setExpanded] = useState<{ readonly id: string; readonly isNew: boolean } | null>(null);
  if (isReadOnly && design.scenarios.size === 0) return null;

  function create(): void {
    const { selectedNodes, report } = session.store.getState();
    const target = [...selectedNodes, ...(report?.breaksFirst ?? [])].find((id) =>
      appliesTo(design, kindOf, "part-down", id),
    );
    const empty = { id: nextId(design, "scenario"), name: newName(design) };
    const preferred = target === undefined ? undefined : ({ choice: "part-down", target } as const);
    const scenario = withNewEffect(design, kindOf, empty, runLengthMs(empty), preferred);
    if (session.runOrNotify("Add scenario", addScenario, { scenario })) setExpanded({ id: scenario.id, isNew: true });
  }

  return (
    <section className={styles["panel"]} aria-label="Saved scenarios">
      <div className={styles["header"]}>
        <h4>Saved scenarios</h4>
        {isReadOnly ? null : (
          <Button size="small" variant="quiet" icon={<Plus />} onClick={create}>
            New scenario
          </Button>
        )}
      </div>
      {design.scenarios.size === 0 ? (
        <p className={styles["when"]}>A scenario is a sequence of failures and load changes that you can replay.</p>
      ) : null}
      {[...design.scenarios.values()].map((scenario) => {
        const { id } = scenario;
        const isExpanded = id === expanded?.id;
        return (
          <div key={id} className={styles["scenario"]}>
            <div className={styles["header"]}>
              <button
                type="button"
                className={styles["toggle"]}
                aria-expanded={isExpanded}
                onClick={() => setExpanded(isExpanded ? null : { id, isNew: false })}
              >
                {isExpanded ? <ChevronDown size={14} /> : <ChevronRight size={14} />}
                {scenarioName(scenario)}
              </button>
              <Button
                size="small"
                icon={<Play />}
                aria-label={`Simulate ${scenarioName(scenario)}`}
                onClick={() => simulateScenario(session, id)}
              >
                Simulate
              </Button>
            </div>
            {isExpanded && isReadOnly ? <EffectList design={design} scenario={scenario} /> : null}
            {isExpanded && !isReadOnly ? (
              <div className={styles["editor"]}>
                <ScenarioDetails
                  design={design}
                  scenario={scenario}
                  runMs={runLengthMs(scenario)}
                  initialEffectIndex={expanded.isNew ? 0 : null}
                  onRemoved={() => setExpanded(null)}
                />
              </div>
            ) : null}
          </div>
        );
      })}
    </section>
  );
}

function EffectList({ design, scenario }: { readonly design: Design; readonly scenario: Scenario }) {
  return (
    <ol aria-label={`Effects of ${scenarioName(scenario)}`}>
      {scenario.effects?.map((effect, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: Effects have no ID, so the index identifies them.
        <li key={index} className={styles["line"]}>
          <span>{describeEffect(design, effect)}</span>
          <span className={styles["when"]}>{formatEffectTiming(effect)}</span>
        </li>
      ))}
    </ol>
  );
}

function newName(design: Design): string {
  const names = new Set([...design.scenarios.values()].map(scenarioName));
  for (let number = 1; ; number += 1) {
    const name = `Scenario ${number}`;
    if (!names.has(name)) return name;
  }
}
