import { Play } from "lucide-react";
import { useState } from "react";
import { nodeName } from "#src/core/design/names.ts";
import type { InjectedFailure } from "#src/editor/session/ports.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useAction, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import { PageLink } from "./page-link.tsx";
import charts from "./performance/charts.module.css";

const noFailure = "as it is";

/** A built-in failure that applies to any design and starts with the run. */
interface FailurePreset {
  readonly value: string;
  readonly label: string;
  readonly disturbance: InjectedFailure;
}

/** Starts a live simulation on the canvas, optionally with a failure or scenario. */
export function LiveSimulationLauncher() {
  const session = useSessionCommands();
  const watch = useAction("watch-simulation");
  const design = useSession((state) => state.design);
  const bottleneck = useSession((state) => state.report?.breakingLoads[0]?.node);
  const [setup, updateSetup] = useSimulationSetup();
  const [selected, setSelected] = useState<string | null>(null);
  const presets: readonly FailurePreset[] = [
    { value: "traffic doubles", label: "Traffic doubles", disturbance: { type: "traffic", amount: 2 } },
    ...(bottleneck === undefined
      ? []
      : [
          {
            value: "bottleneck fails",
            label: `${nodeName(design, bottleneck)} fails`,
            disturbance: { type: "down", target: bottleneck } as const,
          },
        ]),
  ];
  const preset = presets.find(({ value }) => value === selected);
  const scenarios = [...design.scenarios.values()].map(({ id, name }) => ({
    value: `scenario ${id}`,
    label: name ?? id,
    id,
  }));
  const scenario = scenarios.find(({ id }) => id === setup.scenario);
  return (
    <section className={charts["watch"]} aria-label="Live simulation">
      <button
        type="button"
        className={charts["play"]}
        aria-label="Start live simulation"
        disabled={watch === null || watch.disabledReason !== null}
        onClick={() => {
          watch?.action.run();
          if (preset !== undefined) session.injectFailure(preset.disturbance);
        }}
      >
        <Play size={18} fill="currentColor" aria-hidden="true" />
      </button>
      <div>
        <h3>Live simulation</h3>
        <p>Watch requests flow through the diagram.</p>
      </div>
      <PageLink to="traces" />
      <SelectField
        label="Scenario"
        hideLabel
        value={preset?.value ?? scenario?.value ?? noFailure}
        options={[{ value: noFailure, label: "Normal operation" }, ...presets, ...scenarios]}
        onChange={(value) => {
          setSelected(value);
          updateSetup({ scenario: scenarios.find((each) => each.value === value)?.id ?? null });
        }}
      />
    </section>
  );
}
