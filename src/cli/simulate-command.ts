import { simulationResultsJson } from "#src/analysis/metrics/simulation/simulation-results-json.ts";
import { formatMillions, simulateDesign } from "#src/api/simulate-design.ts";
import { formatSimulationSummary } from "#src/api/simulation-summary.ts";
import type { SimulateOptions } from "#src/api/types.ts";
import { formatPercent } from "#src/core/util/format.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { type OutputFlags, print, printToStderr } from "./standard-streams.ts";

const PROGRESS_AFTER_MS = 1000;
/** Progress lines in a log are timed by CPU time, so that a short run prints none even on a busy machine. */
const FIRST_LOG_CPU_MS = 2000;
const LOG_EVERY_CPU_MS = 10_000;

export function simulate(file: string, options: SimulateOptions & ImportFlags & OutputFlags): Promise<void> {
  return withDesign(file, options, async (design) => {
    const progress = createProgressReporter(performance.now());
    const result = await simulateDesign(design, options, progress.show).finally(progress.end);
    const scenario = design.scenarios.get(options.scenario ?? "");
    if (scenario !== undefined && !scenario.effects?.length)
      printToStderr(`${file}: warning: The scenario has no effects, so this run tests no failure or spike.`);
    print(
      options.json ? simulationResultsJson(result.report, result.comparison) : formatSimulationSummary(design, result),
    );
  });
}

/** Shows the progress of a long run on standard error: one updating line on a terminal, and occasional lines in a log. */
function createProgressReporter(startMs: number) {
  let isShown = false;
  let nextLogCpuMs = FIRST_LOG_CPU_MS;
  const { stderr } = process;
  return {
    show(done: number, events: number): void {
      const line = `Simulating: ${formatPercent(Math.floor(done * 100) / 100)}, ${formatMillions(events)} events`;
      const cpuMs = process.cpuUsage().user / 1000;
      if (stderr.isTTY && performance.now() - startMs >= PROGRESS_AFTER_MS) {
        isShown = true;
        stderr.write(`\r\u001b[K${line}`);
      } else if (!stderr.isTTY && cpuMs >= nextLogCpuMs) {
        nextLogCpuMs = cpuMs + LOG_EVERY_CPU_MS;
        stderr.write(`${line}\n`);
      }
    },
    end(): void {
      if (isShown) stderr.write("\r\u001b[K");
      isShown = false;
    },
  };
}
