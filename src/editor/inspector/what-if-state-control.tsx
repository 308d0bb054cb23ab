import { defaultEffectAmounts } from "#src/core/compile/scenario.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/segmented-control.tsx";

type Choice = "fine" | "down" | "slow" | "errors" | "partition";

const labels: Readonly<Record<Choice, string>> = {
  fine: "Up",
  down: "Down",
  slow: "Slow",
  errors: "Errors",
  partition: "Partitioned",
};

const amounts: Readonly<Partial<Record<Choice, number>>> = { slow: defaultEffectAmounts.slow, errors: 0.5 };

interface WhatIfStateControlProps {
  /** IDs of the components or connection to simulate a failure on. */
  readonly targets: readonly string[];
  readonly choices: readonly Exclude<Choice, "fine">[];
}

/** Applies a what-if outage, slowdown, or error rate. It affects the metrics but doesn't edit the design. */
export function WhatIfStateControl({ targets, choices }: WhatIfStateControlProps) {
  const session = useSessionCommands();
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const [first] = targets;
  const current = whatIfEffects.find(({ target }) => target === first)?.type;
  const applyChoice = (choice: Choice): void => {
    const others = whatIfEffects.filter(({ target }) => target === undefined || !targets.includes(target));
    const amount = amounts[choice];
    const effects =
      choice === "fine"
        ? []
        : targets.map((target): ScenarioEffect => ({ type: choice, target, ...(amount !== undefined && { amount }) }));
    session.setWhatIfEffects([...others, ...effects]);
  };
  return (
    <SegmentedControl
      label="What-if"
      value={choices.find((choice) => choice === current) ?? "fine"}
      options={(["fine", ...choices] as const).map((value) => ({ value, label: labels[value] }))}
      onChange={applyChoice}
    />
  );
}
