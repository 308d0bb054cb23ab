import { simulationJson } from "#src/api/json/simulation-json.ts";
import { formatMillions, simulateDesign } from "#src/api/simulate-design.ts";
import { formatSimulationSummary } from "#src/api/simulation-summary.ts";
import type { SimulateOptions } from "#src/api/types.ts";
import { formatPercent } from "#src/core/util/format.ts";
import type { ImportFlags } from "./import-options.ts";
import { createProgressLine } from "./progress.ts";
import { withDesign } from "./read-design.ts";
import { formatJson, type OutputFlags, print, printToStderr } from "./standard-streams.ts";

export function simulate(file: string, options: SimulateOptions & ImportFlags & OutputFlags): Promise<void> {
  return withDesign(file, options, async (design) => {
    const line = createProgressLine();
    const showProgress = (done: number, events: number): void => line.show(() => formatRunProgress(done, events));
    const result = await simulateDesign(design, options, showProgress).finally(line.clear);
    const scenario = design.scenarios.get(options.scenario ?? "");
    if (scenario !== undefined && !scenario.effects?.length)
      printToStderr(`${file}: warning: The scenario has no effects, so this run tests no failure or spike.`);
    print(options.json ? formatJson(simulationJson(result)) : formatSimulationSummary(design, result));
  });
}

function formatRunProgress(done: number, events: number): string {
  return `Simulating: ${formatPercent(Math.floor(done * 100) / 100)}, ${formatMillions(events)} events`;
}
