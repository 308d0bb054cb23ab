import { addDeletedTargets } from "#src/core/design/commands/deleted-targets.ts";
import type { Design, Scenario, ScenarioEffect } from "#src/core/design/document.ts";
import { choiceOrder, findEffectTargets, withChoice } from "./effect-choices.ts";
import { snapMs } from "./scenario-timeline-bars.ts";

export function withEffect(scenario: Scenario, index: number, effect: ScenarioEffect): Scenario {
  return { ...scenario, effects: (scenario.effects ?? []).map((other, at) => (at === index ? effect : other)) };
}

export function withoutEffect(scenario: Scenario, index: number): Scenario {
  return { ...scenario, effects: (scenario.effects ?? []).filter((_, at) => at !== index) };
}

/** The minimum start time and duration of a new effect. Anything shorter is hard to see on the charts. */
const minEffectMs = 10_000;

/** Adds the first type of effect that applies to this design, in the middle third of the run. */
export function withNewEffect(design: Design, scenario: Scenario, runMs: number): Scenario {
  const third = Math.max(minEffectMs, snapMs(runMs / 3, runMs));
  const choice = choiceOrder.find((each) => findEffectTargets(design, each).length > 0) ?? "traffic";
  const times = { type: "traffic", atMs: third, forMs: third } as const;
  const effect = withChoice(design, times, choice);
  const effects = [...(scenario.effects ?? []), effect ?? { ...times, amount: 3 }];
  return addDeletedTargets({ ...scenario, effects }, -1);
}

/** If `forMs` is null, the effect lasts until the end of the run. */
export function withTimes(effect: ScenarioEffect, atMs: number, forMs: number | null): ScenarioEffect {
  const { atMs: _at, forMs: _for, ...rest } = effect;
  return { ...rest, ...(atMs === 0 ? {} : { atMs }), ...(forMs === null ? {} : { forMs }) };
}
