import type { StructureFunction } from "#src/core/engine/model/reliability.ts";
import { SystemFailures } from "#src/core/engine/reliability/system-failures.ts";
import type { DesignOutageReport, OutageReport } from "#src/core/results/analysis-report.ts";
import { once } from "#src/core/util/once.ts";
import { fail } from "#src/core/util/result.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { failureComponents } from "./failure-components.ts";
import {
  designOutages,
  type Improvement,
  improvementsOf,
  type NodeOutages,
  nodeOutages,
  outagesOf,
  type SystemOutcome,
} from "./outage-reports.ts";
import { findRedundancyGroups, withRedundancyGroups } from "./redundancy-groups.ts";
import { type OutageComponent, replicaFailoversOf, withReplicaFailovers } from "./replica-failovers.ts";
import { type SpofJourneys, singlePointsOfFailure, structuresOfJourneys } from "./single-points-of-failure.ts";
import { withSynchronousReplicas } from "./synchronous-replicas.ts";

/** Load-independent outage results: how often each journey is down, for how long, and which nodes cause it. */
export interface Outages {
  /** Availability by node index. */
  readonly nodeAvailability: readonly number[];
  /** Availability by journey index. A lower bound if the system is too large to solve exactly. */
  readonly journeyAvailability: readonly number[];
  /** Returns the detailed outage reports, computed on first use. */
  details(): OutageDetails;
}

interface OutageDetails {
  readonly journeys: readonly OutageReport[];
  readonly singlePoints: SpofJourneys;
  /**
   * Returns the outages of all journeys combined. Computed on first use, because it's as slow as all per-journey
   * reports together. With `isBrief`, returns only bounds.
   */
  combined(isBrief: boolean): CombinedOutages;
}

export interface CombinedOutages {
  readonly design: Omit<DesignOutageReport, "improvements">;
  /** Availability gains from adding one instance or standby, largest first. */
  readonly improvements: readonly Improvement[];
  readonly nodes: readonly NodeOutages[];
}

/** `requestWeights` is each journey's relative request rate. */
export function outagesOfDesign(compiled: CompiledDesign, requestWeights: readonly number[]): Outages {
  const { resolved, state } = compiled;
  const nodes = failureComponents(resolved, state.down);
  const failovers = replicaFailoversOf(resolved, state.down);
  const components = withSynchronousReplicas(
    withRedundancyGroups(withReplicaFailovers(nodes, failovers, resolved), findRedundancyGroups(compiled, failovers)),
    compiled,
  );
  const structures = structuresOfJourneys(compiled, components);
  const journeys = structures.map((structure) => SystemFailures.of(structure, components));
  let cachedDetails: OutageDetails | null = null;
  return {
    nodeAvailability: nodes.map(({ availability }) => availability),
    journeyAvailability: journeys.map((outcome) => 1 - unavailabilityOf(outcome)),
    details: () => (cachedDetails ??= detailsOf(compiled, { components, structures, journeys, requestWeights })),
  };
}

interface OutageInputs {
  readonly components: readonly OutageComponent[];
  readonly structures: readonly StructureFunction[];
  readonly journeys: readonly SystemOutcome[];
  readonly requestWeights: readonly number[];
}

function detailsOf(
  compiled: CompiledDesign,
  { components, structures, journeys, requestWeights }: OutageInputs,
): OutageDetails {
  const { resolved, model } = compiled;
  const spofs: SpofJourneys = singlePointsOfFailure(compiled, structures);
  const [only] = journeys;
  const failing = spofs.filter(({ node }) => {
    const { unavailability = 0, commonCauseIndex } = components[resolved.nodeById.get(node)?.index ?? -1] ?? {};
    return unavailability > 0 || commonCauseIndex !== undefined;
  });
  const spofsByJourney = new Map(model.journeyIds.map((id): [string, string[]] => [id, []]));
  for (const { node, journeys: ids } of failing) for (const id of ids) spofsByJourney.get(id)?.push(node);
  const rest = {
    resolved,
    components,
    singlePoints: failing.map(({ node }) => node),
    requestAvailability: weightedMean(
      journeys.map((outcome) => 1 - unavailabilityOf(outcome)),
      requestWeights,
    ),
  };
  const combine = (overall: SystemOutcome): CombinedOutages => ({
    design: designOutages({ ...rest, overall }),
    improvements: improvementsOf({ ...rest, overall }),
    nodes: nodeOutages(overall, resolved, components),
  });
  const exact = once(() =>
    combine(
      only !== undefined && journeys.length === 1 ? only : SystemFailures.of({ op: "all", of: structures }, components),
    ),
  );
  return {
    journeys: journeys.map((outcome, index) =>
      outagesOf(outcome, components, spofsByJourney.get(model.journeyIds[index] ?? "") ?? []),
    ),
    singlePoints: spofs,
    combined: (isBrief) => (isBrief ? combine(combinedBounds(journeys)) : exact()),
  };
}

/** Combined unavailability is at least that of the worst journey, and at most the sum over all journeys. */
function combinedBounds(journeys: readonly SystemOutcome[]): SystemOutcome {
  const low = journeys.reduce(
    (max, outcome) => Math.max(max, outcome.ok ? outcome.value.unavailability : outcome.problem.unavailability.low),
    0,
  );
  const sum = journeys.reduce((all, outcome) => all + unavailabilityOf(outcome), 0);
  return fail({ code: "too-large", maxNodes: 0, unavailability: { low, high: Math.min(1, sum) } });
}

/** Returns the exact unavailability, or its upper bound if the system is too large to solve. */
function unavailabilityOf(outcome: SystemOutcome): number {
  return outcome.ok ? outcome.value.unavailability : outcome.problem.unavailability.high;
}

/** Returns the unweighted mean if all weights are 0, and 1 for an empty list. */
function weightedMean(values: readonly number[], weights: readonly number[]): number {
  if (values.length === 0) return 1;
  const total = values.reduce((sum, _, index) => sum + (weights[index] ?? 0), 0);
  const sum = values.reduce((all, value, index) => all + value * (total > 0 ? (weights[index] ?? 0) : 1), 0);
  return sum / (total > 0 ? total : values.length);
}
