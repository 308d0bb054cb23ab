import { instancesOf } from "#src/core/compile/resolve/resolved-design.ts";
import type { Preset } from "#src/core/component-api/kind.ts";
import type { Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import type { LoadsReport, NodeDemand, NodeLoad } from "#src/core/results/loads-report.ts";
import type { QuotaReport } from "#src/core/results/traffic-control-reports.ts";
import type { LimitBasis } from "#src/core/results/verdict-report.ts";
import { definedFields, maxOf, minBy, sumBy } from "#src/core/util/collections.ts";
import { finiteOrNull, roundToDigits } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { isAutoSized } from "../auto-size.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { isShardReplica } from "../resolve/replica-sets.ts";
import { outgoingEdges, type ResolvedNode } from "../resolve/resolved-design.ts";
import { saturatedEdgeResourceOf } from "./edge-reports.ts";
import { type BlockingCauses, nodeDemands } from "./node-demands.ts";
import { operationRates } from "./operation-rates.ts";
import { quotaReports } from "./priority-quota-reports.ts";
import { type RateLimitResult, rateLimitAt } from "./rate-limit-report.ts";
import { assumedMachineId } from "./resource-reports.ts";
import { stationResultOf } from "./solved-design.ts";

/** A node's arrival rate and utilization, with the intermediate values. */
interface NodeTraffic extends Omit<NodeLoad, "id" | "saturated" | keyof NodeDemand> {
  readonly offeredUtilization: number;
  /** Requests per second, excluding rate limit rejections. */
  readonly passed: number;
  /** Requests per second that a scenario fails or a quota rejects before they are served. */
  readonly refused: number;
  readonly quotas?: readonly QuotaReport[];
  readonly limit: RateLimitResult | null;
}

/** Reports each node's utilization. This requires only request rates, not latencies. */
export function loadReports(compiled: CompiledDesign, solution: Solution, causes?: BlockingCauses): LoadsReport {
  const demandOf = nodeDemands(compiled, solution, causes);
  const trafficOf = trafficOfNodes(compiled, solution);
  return {
    load: solution.load,
    parts: compiled.resolved.nodes.map((node) => {
      const station = stationResultOf(compiled, solution, node.index);
      const traffic = trafficOf(node, station);
      const { arrivalsPerSecond, capacityPerSecond, readsPerSecond, limitBasis } = traffic;
      const saturated = station?.saturated === true || saturatedEdgeResourceOf(compiled, solution, node.index) !== null;
      return {
        id: node.node.id,
        arrivalsPerSecond,
        capacityPerSecond,
        ...demandOf(node.index, traffic),
        saturated,
        ...(limitBasis !== undefined && { limitBasis }),
        ...(readsPerSecond !== undefined && { readsPerSecond }),
        ...definedFields({ assumedMachine: assumedMachineId(node) }),
        ...(isAutoSized(node.node, node.kind) && { instances: instancesOf(node), autoSized: true as const }),
      };
    }),
  };
}

export function trafficOfNodes(compiled: CompiledDesign, solution: Solution) {
  const visits = visitsPerNode(compiled, solution);
  const operations = once(() => operationRates(compiled, solution));
  return (node: ResolvedNode, station: StationResult | undefined): NodeTraffic => {
    const passed = visits[node.index] ?? 0;
    const errorRate = injectedErrorRate(compiled, node);
    const quotas = quotaReports(compiled, solution, node.index, 1 - errorRate);
    const refused = passed * errorRate + sumBy(quotas ?? [], ({ refusedPerSecond }) => refusedPerSecond);
    if (station === undefined) {
      return {
        passed,
        refused,
        limit: null,
        arrivalsPerSecond: passed,
        capacityPerSecond: null,
        offeredUtilization: 0,
      };
    }
    const limit = rateLimitAt(compiled, solution, node.index);
    const limited = limit?.report.rejectedPerSecond ?? 0;
    const limitPerSecond = limit?.report.ratePerSecond ?? Number.POSITIVE_INFINITY;
    const pooled = serverPoolUtilization(compiled, solution, node);
    const poolPerSecond = pooled > 0 ? station.arrivalsPerSecond / pooled : Number.POSITIVE_INFINITY;
    const capacity = Math.min(station.capacityPerSecond, limitPerSecond, poolPerSecond);
    // The margin absorbs rounding if a preset has the same quota and capacity.
    const isLimitBinding = limit !== null && limitPerSecond <= capacity * (1 + 1e-9);
    return {
      passed,
      refused,
      limit,
      ...(isLimitBinding && { limitBasis: limitBasisOf(node) }),
      ...(quotas !== undefined && { quotas }),
      ...(isShardReplica(node) && { readsPerSecond: operations().reads[node.index] ?? 0 }),
      arrivalsPerSecond: station.arrivalsPerSecond + limited + refused,
      capacityPerSecond: finiteOrNull(capacity),
      offeredUtilization: Math.max(arrivalUtilization(station), limit?.report.utilization ?? 0, pooled),
    };
  };
}

/** Returns the load on a pooler's busiest server pool, which limits it long before its CPU does. 0 for other nodes. */
function serverPoolUtilization(
  { resolved, stationsOfEdge }: CompiledDesign,
  solution: Solution,
  node: ResolvedNode,
): number {
  if (node.expectations.pooling === undefined) return 0;
  const pools = outgoingEdges(resolved, node).flatMap(
    ({ index }) => solution.stations[stationsOfEdge.get(index)?.pool ?? -1] ?? [],
  );
  return maxOf(pools, arrivalUtilization, 0);
}

/** Fraction of a node's requests that the scenario fails before they are served. */
function injectedErrorRate({ state }: CompiledDesign, { node }: ResolvedNode): number {
  return state.down.has(node.id) ? 1 : (state.errorRatio.get(node.id) ?? 0);
}

/** Returns arrivals divided by capacity, counting only the traffic that gets past upstream bottlenecks. */
function arrivalUtilization(station: StationResult): number {
  const ratio = station.arrivalsPerSecond / station.capacityPerSecond;
  // Round so that a node behind an equally sized saturated node shows exactly 100%.
  return Number.isFinite(ratio) ? roundToDigits(ratio, 12) : 0;
}

function visitsPerNode(compiled: CompiledDesign, solution: Solution): readonly number[] {
  const visits = new Array<number>(compiled.resolved.nodes.length).fill(0);
  compiled.model.routines.forEach((routine, index) => {
    if (compiled.unreachable.has(index) || routine.edge !== null) return;
    visits[routine.node] = (visits[routine.node] ?? 0) + (solution.routines[index]?.visitsPerSecond ?? 0);
  });
  return visits;
}

const rateKey = "rateLimitPerSecond";

/** Classifies the rate limit of a node that has one. A preset's quota is documented if its source is the vendor. */
function limitBasisOf({ node, kind, settings, rawSettings, quotas }: ResolvedNode): LimitBasis {
  const rate = settings[rateKey];
  // The limit follows from a resource: ports, connections, or function instances.
  if (rate === undefined || quotas?.[0]?.scope === "shared") return "quota";
  const isVendor = kind.role === "external" || kind.reliability(rawSettings).basis === "service-level";
  const [stored, entered] = [node.settings ?? {}, userSettings(node)];
  // Use the closest preset, because a change to its latency or SLA doesn't change its quota.
  const preset = minBy(
    kind.presets.filter((candidate) => candidate.settings[rateKey] === rate),
    (item) => countDifferences(item, stored),
  );
  if (isVendor && preset?.source.confidence === "vendor") return "quota";
  if (entered[rateKey] === undefined) return "estimate";
  // A managed gateway also enforces limits that its customer chooses.
  if (!isVendor || kind.role === "router") return "configured";
  return preset !== undefined && countDifferences(preset, entered) === 0 ? "estimate" : "quota";
}

function countDifferences(preset: Preset, settings: Settings): number {
  return Object.entries(preset.settings).filter(([key, value]) => !sameJson(settings[key], value)).length;
}
