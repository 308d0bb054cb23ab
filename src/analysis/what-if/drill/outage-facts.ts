import { replicaSetNode, replicasPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import { withEdgeHealthCheck } from "#src/core/component-api/health-checks.ts";
import type { ComponentKind, Failover, ReliabilitySpec } from "#src/core/component-api/kind.ts";
import { toReplica } from "#src/core/component-api/replication.ts";
import type { Role } from "#src/core/component-api/visit-context.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import type { FailureExtent } from "#src/core/design/failure-answers.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnalysisReport, EdgeReport, NodeReport } from "#src/core/results/analysis-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { isNodeOutage, type Outage } from "../outage.ts";
import type { Consequence } from "../outage-impact-types.ts";

/** A design and its analysis report at one load. */
export interface DrillContext {
  readonly design: Design;
  readonly catalog: Catalog;
  readonly report: AnalysisReport;
}

/** The data that a drill needs about a failed component, zone, or region. */
export interface OutageFacts extends DrillContext {
  readonly consequence: Consequence;
  readonly extent: FailureExtent;
  readonly node: DesignNode;
  readonly name: string;
  readonly kind: ComponentKind;
  readonly metrics: NodeReport | null;
  readonly reliability: ReliabilitySpec;
  /** The IDs of the failed node and all nodes inside it. */
  readonly downIds: ReadonlySet<string>;
  /** Incoming calls from outside the failed nodes, excluding replication. */
  readonly calls: readonly Call[];
  /** Null if there's no replica to fail over to. */
  readonly failover: Failover | null;
  readonly risks: readonly Risk[];
  /** Whether a third party operates the component, so the user can't restart or scale it. */
  readonly isManaged: boolean;
}

interface Call {
  readonly caller: string;
  readonly role: Role;
  readonly metrics: EdgeReport;
  /** Null unless the user set one. */
  readonly timeoutMs: number | null;
  /** Null if the caller has no health check. */
  readonly detectionMs: number | null;
  readonly isDetectionSet: boolean;
}

export function extentOf({ scope }: Outage): FailureExtent {
  return scope === "instance" ? "instance" : "whole";
}

/** Collects the data for a failure drill. Returns null if the outage is a connection failure or a scenario. */
export function outageFacts(context: DrillContext, consequence: Consequence): OutageFacts | null {
  const { design, catalog, report } = context;
  const { target, zoneLosses, scope, isLeast } = consequence.loss;
  const owner =
    design.nodes.get(ownerId(target)) ??
    (zoneLosses && { id: target, kind: "availability-zone", name: nodeName(design, target) });
  const node = owner !== undefined && isDerivedId(target) ? replicaSetNode(owner) : owner;
  const kind = catalog.get(node?.kind ?? "");
  if (node === undefined || kind === undefined || !isNodeOutage(consequence.loss)) return null;
  const extent = extentOf(consequence.loss);
  const members = [...design.nodes.values()].filter((member) => isTargetedBy(design, member, target));
  const downIds = new Set(kind.isContainer ? idsOf(members) : [target]);
  for (const loss of zoneLosses ?? []) downIds.add(loss.node);
  const metrics = itemById(report.nodes, target) ?? null;
  const settings = { ...node.settings, ...(metrics?.autoSized && { instances: metrics.instances }) };
  const reliability = kind.reliability(settings);
  const { units, unitsActive = units } = reliability;
  const replicas = report.edges.filter(
    ({ id, mode }) => mode === "replication" && design.edges.get(id)?.source === target,
  ).length;
  // One instance fails over to a standby if there is one, and to a replica only if no other instance has the same keys.
  const failover =
    extent === "whole"
      ? replicas > 0 && toReplica(kind.failover(settings, replicas))
      : (unitsActive < units || units === 1) && kind.failover(settings, replicas + replicasPerShardOf(settings));
  // Rules that end in `.primary-down` or `.broker-down` describe any outage, and `.down` only a total one.
  const outageRule = extent === "instance" ? /\.(?:primary|broker)-down$/ : /\.(?:primary-|broker-)?down$/;
  const isOneUnit = units === 1 || (scope === "part" && isLeast);
  return {
    ...context,
    consequence,
    extent,
    node,
    name: node.name ?? target,
    kind,
    metrics,
    reliability,
    downIds,
    calls: report.edges.flatMap((edge) => callInto(context, downIds, edge) ?? []),
    failover: failover || null,
    risks: report.risks.filter(({ nodes, rule }) => nodes[0] === target && outageRule.test(rule)),
    isManaged: kind.role === "external" || (metrics?.availabilityFrom === "service-level" && isOneUnit),
  };
}

function callInto({ design, catalog }: DrillContext, downIds: ReadonlySet<string>, metrics: EdgeReport): Call | null {
  const edge = design.edges.get(metrics.id);
  if (!edge || metrics.mode === "replication" || !downIds.has(edge.target) || downIds.has(edge.source)) return null;
  const kind = kindOfNode(design, catalog, edge.source);
  if (kind === undefined) return null;
  const settings = design.nodes.get(edge.source)?.settings ?? {};
  const { healthCheckIntervalMs, sessionTimeoutMs } = { ...settings, ...edge.settings };
  return {
    caller: nodeName(design, edge.source),
    role: kind.role,
    metrics,
    timeoutMs: Number(edge.settings?.["timeoutMs"]) || null,
    detectionMs: kind.detectionMs(withEdgeHealthCheck(kind, settings, edge)),
    isDetectionSet: (healthCheckIntervalMs ?? sessionTimeoutMs) !== undefined,
  };
}

/** Lists the names of the callers whose calls match. Empty if there are none. */
export function listCallers({ calls }: OutageFacts, matches: (call: Call) => boolean): string {
  return formatShortList(unique(calls.filter(matches).map(({ caller }) => caller)));
}

export const isFromBroker = ({ role }: Call): boolean => role === "broker";
