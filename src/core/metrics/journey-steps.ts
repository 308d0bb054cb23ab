import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { FlowStepReport, JourneyFlowReport } from "#src/core/results/journey-flow-report.ts";
import { appendTo, sumBy } from "#src/core/util/collections.ts";
import { formatCompactDuration, formatNumber, formatPercent } from "#src/core/util/format.ts";

export interface JourneyStep {
  readonly nodeId: string;
  /** The step number, such as "3". Parallel or alternative steps share a number: "4a" and "4b". */
  readonly label: string;
  /** Mean visits per request. Below 1 if only some requests get here. Null if latency is unbounded. */
  readonly visits: number | null;
  /** The step's part of the journey's mean latency. Null if latency is unbounded. */
  readonly addedMs: number | null;
  /** The step's own mean latency, if a slower parallel step hides it. `addedMs` is then 0. */
  readonly hiddenMs: number | null;
  /** The step's offset in a waterfall chart. Steps that share a number start together. */
  readonly startMs: number;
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
const letters = "abcdefghijklmnopqrstuvwxyz";

const cache = new WeakMap<JourneyFlowReport, JourneySteps>();

/** Numbers the components that a journey's requests wait for, in call order, with the mean latency that each adds. */
export function journeySteps(flow: JourneyFlowReport): JourneySteps {
  const cached = cache.get(flow);
  if (cached !== undefined) return cached;
  const merged = mergeReplicas(flow.steps);
  const isBounded = merged.every(({ latency }) => latency !== null);
  const totalMs = sumBy(merged, ({ latency }) => latency?.addedMs ?? 0);
  const groups = new Map<number, FlowStepReport[]>();
  for (const step of merged) {
    if (step.position === 0 && (step.latency?.addedMs ?? 0) <= minSourceFraction * totalMs) continue;
    appendTo(groups, step.position, step);
  }
  const steps: JourneyStep[] = [];
  let elapsedMs = 0;
  for (const [groupIndex, group] of [...groups.values()].entries()) {
    const groupStartMs = elapsedMs;
    for (const [index, { node, latency }] of group.entries()) {
      const hiddenMs = latency !== null && latency.addedMs === 0 && latency.ownMs > 0 ? latency.ownMs : null;
      steps.push({
        nodeId: node,
        label: `${groupIndex + 1}${group.length === 1 ? "" : branchLetters(index)}`,
        visits: latency?.visits ?? null,
        addedMs: latency?.addedMs ?? null,
        hiddenMs,
        startMs: groupStartMs,
      });
      elapsedMs += latency?.addedMs ?? 0;
    }
  }
  const result: JourneySteps = {
    steps,
    meanMs: isBounded ? totalMs : null,
    slowest: steps.reduce<JourneyStep | null>(
      (slowest, step) => ((step.addedMs ?? 0) > (slowest?.addedMs ?? 0) ? step : slowest),
      null,
    ),
    stepByNode: new Map(steps.map((step) => [step.nodeId, step])),
    nodeIds: new Set(flow.nodes.map(ownerId)),
    edgeIds: new Set(flow.edges),
  };
  cache.set(flow, result);
  return result;
}

/** Returns "a" to "z", then "aa". */
function branchLetters(index: number): string {
  const prefix = index < letters.length ? "" : branchLetters(Math.floor(index / letters.length) - 1);
  return prefix + letters.charAt(index % letters.length);
}

/** Adds a database's replicas to the database, because they share a card. Sorts the steps by position. */
function mergeReplicas(steps: readonly FlowStepReport[]): readonly FlowStepReport[] {
  const byNode = new Map<string, FlowStepReport>();
  for (const step of [...steps].sort((first, second) => first.position - second.position)) {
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

/** Returns `+18 ms`, or `(9 ms)` for a step that adds nothing because it runs in parallel with a slower step. */
export function formatStepLatency({ addedMs, hiddenMs }: JourneyStep): string {
  if (hiddenMs !== null) return `(${formatStepDuration(hiddenMs)})`;
  return addedMs === null ? "" : `+${formatStepDuration(addedMs)}`;
}

/** Returns how often a step runs, such as "20% of requests", or an empty string if it runs once per request. */
function formatStepVisits({ visits }: JourneyStep): string {
  if (visits === null || Math.abs(visits - 1) < 0.005) return "";
  if (visits < 1) return `${formatPercent(visits, { digits: 2 })} of requests`;
  return `${formatNumber(visits)} calls per request`;
}

/** Returns a sentence such as "A request takes 4a or 4b." for the first set of alternative steps, or an empty string. */
export function describeAlternatives(steps: readonly JourneyStep[]): string {
  const numberOf = ({ label }: JourneyStep): number => Number.parseInt(label, 10);
  for (const first of steps.filter(({ label }) => /\da$/.test(label))) {
    const group = steps.filter((step) => numberOf(step) === numberOf(first));
    if (group.some(({ visits, hiddenMs }) => visits === null || visits > 0.995 || hiddenMs !== null)) continue;
    const last = group.at(-1)?.label;
    return `A request takes ${group.length === 2 ? `${first.label} or` : `one of ${first.label} to`} ${last}.`;
  }
  return "";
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
  const scores = journeys.map(scoreOf);
  return journeys[scores.indexOf(Math.max(...scores))]?.id ?? null;
}

/** A step has a badge and a latency, so it counts for more than async work. An SLO gives the tiles a verdict to show. */
function scoreOf({ flow, offeredPerSecond, targets, meetsTargets }: JourneyReport): number {
  if (flow === undefined || offeredPerSecond === 0) return 0;
  const { steps, nodeIds } = journeySteps(flow);
  return 2 * steps.length + nodeIds.size + (targets.length > 0 ? 4 : 0) + (meetsTargets ? 0 : 1000);
}
