import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { FlowStepReport, JourneyFlowReport } from "#src/core/results/journey-flow-report.ts";
import { ascending, keyBy, maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatCompactDuration, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { withoutScheduledJobs } from "../worst-journey.ts";
import { type Placement, placeComponents } from "./place-components.ts";
import { stepNumbersByNode } from "./sequence-steps.ts";

export interface JourneyStep extends Placement {
  readonly nodeId: string;
  /** The sequence's number for the first call to the component. Copies share a number, and the source has "0". */
  readonly label: string;
  /** Mean visits per request. Below 1 if only some requests get here. Null if unknown. */
  readonly visits: number | null;
  /** The step's part of the journey's mean latency. Null if latency is unbounded. */
  readonly addedMs: number | null;
  /** The mean latency of one call, if a slower parallel step hides it. `addedMs` is then 0. */
  readonly hiddenMs: number | null;
}

export interface JourneySteps {
  readonly steps: readonly JourneyStep[];
  /** The sum of the steps, which is the journey's mean latency. Null if it's unbounded. */
  readonly meanMs: number | null;
  readonly slowest: JourneyStep | null;
  readonly stepByNode: ReadonlyMap<string, JourneyStep>;
  /** The components and connections that the journey uses, including for async work after the response. */
  readonly nodeIds: ReadonlySet<string>;
  readonly edgeIds: ReadonlySet<string>;
}

/** The source counts as a step only if it adds more than this fraction of the latency. */
const minSourceFraction = 1e-6;

/** Numbers the components that a journey's requests wait for, in call order, with the mean latency that each adds. */
export const journeySteps = memoize((flow: JourneyFlowReport): JourneySteps => {
  const merged = mergeReplicas(flow.steps);
  const isBounded = merged.every(({ latency }) => latency !== null);
  const totalMs = sumBy(merged, ({ latency }) => latency?.addedMs ?? 0);
  const shown = merged.filter(
    ({ node, latency }) => node !== flow.sequence.source || (latency?.addedMs ?? 0) > minSourceFraction * totalMs,
  );
  const latencies = new Map(shown.map(({ node, latency }) => [node, latency]));
  const placements = placeComponents(
    flow.sequence,
    new Map(shown.map(({ node, latency }) => [node, latency?.addedMs ?? 0])),
  );
  const numbers = new Map([...stepNumbersByNode(flow.sequence), [flow.sequence.source, "0"]]);
  // Components that a very long sequence omits continue the count.
  let lastNumber = maxOf([...numbers.values()], Number);
  const steps = [...placements].map(([nodeId, placement]): JourneyStep => {
    const { visits = null, addedMs = null, ownMs = 0 } = latencies.get(nodeId) ?? {};
    const label = numbers.get(nodeId) ?? String(++lastNumber);
    const step = { ...placement, nodeId, label, visits, addedMs, hiddenMs: null };
    if (addedMs !== 0 || ownMs <= 0) return step;
    // If no parallel step hides it, it adds nothing because its requests never finish.
    return placement.isSequential ? { ...step, addedMs: null } : { ...step, hiddenMs: ownMs / (visits || 1) };
  });
  steps.sort(ascending(({ label }) => Number(label)));
  return {
    steps,
    meanMs: isBounded ? totalMs : null,
    slowest: steps.reduce<JourneyStep | null>(
      (slowest, step) => ((step.addedMs ?? 0) > (slowest?.addedMs ?? 0) ? step : slowest),
      null,
    ),
    stepByNode: keyBy(steps, (step) => step.nodeId),
    nodeIds: new Set(flow.nodes.map(ownerId)),
    edgeIds: new Set(flow.edges),
  };
});

type TimedSteps = Pick<JourneySteps, "steps" | "meanMs" | "slowest">;

/** Returns the steps of the slowest 1% of requests, which add up to their mean latency. Null if the flow has no tail. */
export const tailSteps = memoize((flow: JourneyFlowReport): TimedSteps | null => {
  if (!flow.tail) return null;
  const byNode = keyBy(flow.tail, ({ node }) => node);
  const steps = flow.steps.map((step): FlowStepReport => {
    const addedMs = byNode.get(step.node)?.addedMs ?? 0;
    return { ...step, latency: { visits: 0, addedMs, ownMs: addedMs } };
  });
  const placed = journeySteps({ ...flow, steps });
  const shown = placed.steps.map((step) => ({ ...step, visits: null }));
  const slowest = shown.find(({ nodeId }) => nodeId === placed.slowest?.nodeId) ?? null;
  return { steps: shown, meanMs: placed.meanMs, slowest };
});

/** The requests whose latency a journey's steps add up to. */
export type StepMode = "average" | "slowest";

/** Without a tail, the slowest 1% has steps without times, so that the layout stays still. */
export function timedSteps(flow: JourneyFlowReport, mode: StepMode): TimedSteps {
  if (mode === "average") return journeySteps(flow);
  const tail = tailSteps(flow);
  if (tail !== null) return tail;
  const steps = journeySteps(flow).steps.map((step) => ({ ...step, visits: null, addedMs: null, hiddenMs: null }));
  return { steps, meanMs: null, slowest: null };
}

/** Adds a database's replicas to the database, because they share a card. Sorts the steps by position. */
function mergeReplicas(steps: readonly FlowStepReport[]): readonly FlowStepReport[] {
  const byNode = new Map<string, FlowStepReport>();
  for (const step of [...steps].sort(ascending(({ position }) => position))) {
    const node = ownerId(step.node);
    const { position = step.position, latency: before = null } = byNode.get(node) ?? {};
    const latency =
      before === null || step.latency === null
        ? step.latency
        : {
            visits: before.visits + step.latency.visits,
            addedMs: before.addedMs + step.latency.addedMs,
            ownMs: before.ownMs + step.latency.ownMs,
          };
    byNode.set(node, { node, position, latency });
  }
  return [...byNode.values()];
}

/** Formats a step or its journey's mean latency: `283 ms`, `18 ms`, `1.5 ms`. */
export function formatStepDuration(ms: number): string {
  return formatCompactDuration(ms, { digits: ms < 100 ? 2 : 3 });
}

/** Returns `18 ms`, or `(9 ms)` for a step that adds nothing because it runs in parallel with a slower step. */
export function formatStepTime({ addedMs, hiddenMs }: JourneyStep): string {
  if (hiddenMs !== null) return `(${formatStepDuration(hiddenMs)})`;
  return addedMs === null ? "" : formatStepDuration(addedMs);
}

/** Returns how often a step runs, such as "20% of requests", or an empty string if it runs once per request. */
function formatStepVisits({ visits }: JourneyStep): string {
  if (visits === null || Math.abs(visits - 1) < 0.005) return "";
  if (visits < 1) return `${formatPercent(visits, { digits: 2 })} of requests`;
  return `${formatNumber(visits)} calls per request`;
}

/** Explains a step, such as "Step 4 adds 2 ms to the mean latency (20% of requests)". */
export function describeStep(step: JourneyStep): string {
  const { label, addedMs, hiddenMs } = step;
  if (hiddenMs !== null)
    return `Step ${label} takes ${formatStepDuration(hiddenMs)} in parallel with another step, so it adds no latency`;
  if (addedMs === null) return `Step ${label}`;
  const visits = formatStepVisits(step);
  return `Step ${label} adds ${formatStepDuration(addedMs)} to the mean latency${visits === "" ? "" : ` (${visits})`}`;
}

/**
 * Returns the ID of the journey that teaches the most about a design: one that misses its SLO, or else the one with the
 * longest path. Returns null if there are no journeys.
 */
export function journeyToFeature(journeys: readonly JourneyReport[]): string | null {
  const candidates = withoutScheduledJobs(journeys, ({ meetsTargets }) => !meetsTargets);
  const scores = candidates.map(scoreOf);
  return candidates[scores.indexOf(Math.max(...scores))]?.id ?? null;
}

/** A step has a badge and a latency, so it counts for more than async work. An SLO gives the tiles a verdict to show. */
function scoreOf({ flow, offeredPerSecond, targets, meetsTargets }: JourneyReport): number {
  if (flow === undefined || offeredPerSecond === 0) return 0;
  const { steps, nodeIds } = journeySteps(flow);
  return 2 * steps.length + nodeIds.size + (targets.length > 0 ? 4 : 0) + (meetsTargets ? 0 : 1000);
}
