import { catalog } from "#library/catalog.ts";
import { planSimulation } from "#src/analysis/compile/simulation/simulation-plan.ts";
import { type Estimate, meanInterval, quantileInterval } from "#src/core/engine/simulation/confidence-interval.ts";
import type { NodeRecord, ReplicationRecord, SketchData } from "#src/core/engine/simulation/replication-record.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { deserializeSketch } from "#src/core/engine/simulation/sketch-data.ts";
import { type DesignText, designOf } from "../design-reports.ts";

export interface RunSettings {
  readonly durationMs: number;
  readonly warmUpMs: number;
  readonly replications: number;
  readonly seed: number;
  readonly scenario?: string;
}

const SLICE_EVENTS = 1_000_000;

/** Simulation results for a design, looked up by its IDs. */
export interface MeasuredDesign {
  readonly records: readonly ReplicationRecord[];
  /** Selects the latency histogram of a journey's completed requests. */
  journey(id: string): (record: ReplicationRecord) => SketchData;
  node(id: string): (record: ReplicationRecord) => NodeRecord;
}

export function measureDesign(text: DesignText, settings: RunSettings): MeasuredDesign {
  const { durationMs, warmUpMs, replications, seed, scenario = null } = settings;
  const planned = planSimulation(designOf(text), catalog, {
    load: 1,
    seed,
    durationMs,
    warmUpMs,
    scenario,
    intervalMs: (durationMs + warmUpMs) / 50,
    tracedRequests: 0,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const { plan } = planned.value;
  const run = new SimulationRun(plan, replications);
  while (!run.advance(SLICE_EVENTS));
  const indexOfId = (ids: readonly string[], id: string): number => {
    const index = ids.indexOf(id);
    if (index < 0) throw new Error(`Unknown ID "${id}"`);
    return index;
  };
  return {
    records: run.result.records,
    journey: (id) => {
      const index = indexOfId(plan.model.journeyIds, id);
      return ({ journeys }) => required(journeys[index]).latencyMs;
    },
    node: (id) => {
      const index = indexOfId(plan.model.nodeIds, id);
      return ({ nodes }) => required(nodes[index]);
    },
  };
}

function required<Item>(item: Item | undefined): Item {
  if (item === undefined) throw new Error("The simulation record is missing an expected entry");
  return item;
}

export function sampleMean(
  records: readonly ReplicationRecord[],
  sample: (record: ReplicationRecord) => SketchData,
  confidence: number,
): Estimate {
  const means = records.map((record) => {
    const { sum, total } = sample(record);
    return sum / total;
  });
  return meanInterval(means, confidence);
}

export function samplePercentile(
  records: readonly ReplicationRecord[],
  sample: (record: ReplicationRecord) => SketchData,
  probability: number,
  confidence: number,
): Estimate {
  return quantileInterval(
    records.map((record) => deserializeSketch(sample(record))),
    probability,
    confidence,
  );
}
