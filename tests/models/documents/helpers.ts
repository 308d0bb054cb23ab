import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { type DesignText, designOf, reportOf } from "../design-reports.ts";

export const findRisk = (text: DesignText, id: string) => reportOf(text).report.risks.find(({ rule }) => rule === id);

export function seriesOf(text: DesignText, scenario: string, durationMs: number, intervalMs: number) {
  const planned = planSimulation(designOf(text), catalog, {
    load: 1,
    seed: 1,
    warmUpMs: 0,
    durationMs,
    scenario,
    intervalMs,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const replication = new Replication(planned.value.plan, 0);
  while (!replication.advance(durationMs));
  return replication.record().series;
}
