import { coordinatorKinds } from "#library/families.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { isPooler } from "#src/core/component-api/rules/connection-pools.ts";
import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { clientCallsOf, skipProxies } from "../evaluation/proxied-calls.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";
import { dependentTraffic, isRequiredCall } from "./dependent-traffic.ts";

/** All monitoring is self-hosted and needs a coordinator, data store, zone, or region that user requests also need. */
export const monitoringRule: StructuralRule = {
  id: "structure.monitoring-shares-failure",
  category: "coupling",
  harm: "degradation",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 6: monitoring distributed systems.",
  check({ design }) {
    const monitors = design.nodes.filter(isMonitor);
    if (monitors.length === 0 || monitors.some(isWatchedFromOutside)) return [];
    const [first = new Map<string, Cause>(), ...others] = stacksOf(monitors).map(causesOf);
    for (const [id, { name, monitor, dependency }] of first) {
      if (!others.every((causes) => causes.has(id))) continue;
      const { journeys, perSecond, share } = dependentTraffic(design, affectedBy(design, id, dependency));
      if (perSecond === 0) continue;
      return [
        {
          nodes: dependency === null ? [monitor.id] : [monitor.id, id],
          at: [monitor],
          budgetImpact: fails(hangMinutesPerYear, journeys),
          title: `${monitor.name} can't alert on an outage of ${name}`,
          evidence: { sharedDependency: name, trafficShare: share, affectedPerSecond: perSecond },
          impact: `${monitor.name} ${dependency === null ? "runs in" : "depends on"} ${name}, like the components that serve user requests. One outage takes down both, so no alert fires and responders have no metrics.`,
          detection: `An external service stops receiving heartbeats from ${monitor.name}.`,
          response: `Check ${name} directly, and restore monitoring first.`,
          prevention: `Run monitoring without ${name}, or send a heartbeat to an external service that alerts if it stops.`,
          fix: externalMonitorFix(monitor),
        },
      ];
    }
    return [];
  },
};

/** A component or location whose outage stops a monitor. `dependency` is null for a location. */
interface Cause {
  readonly name: string;
  readonly monitor: NodeFacts;
  readonly dependency: NodeFacts | null;
}

const isMonitor = ({ kind }: NodeFacts): boolean => kind === "monitoring";

function isWatchedFromOutside({ metrics, callees }: NodeFacts): boolean {
  return (
    metrics.availabilityFrom === "service-level" ||
    callees.some(({ to, definition }) => hasTrait(to.definition, "watchdog") || hasTrait(definition, "watchdog"))
  );
}

/** Returns each monitor with those connected to it, such as a collector and its dashboard. One can't stand in for the other. */
function stacksOf(monitors: readonly NodeFacts[]): readonly ReadonlySet<NodeFacts>[] {
  const neighbors = ({ callers, callees }: NodeFacts) =>
    [...callers, ...callees].flatMap(({ from, to }) => [from, to]).filter(isMonitor);
  return monitors.map((monitor) => reachableFrom([monitor], neighbors));
}

function causesOf(stack: ReadonlySet<NodeFacts>): ReadonlyMap<string, Cause> {
  const causes = new Map<string, Cause>();
  for (const monitor of stack)
    for (const { to } of dependenciesOf(monitor)) causes.set(to.id, { name: to.name, monitor, dependency: to });
  const [monitor, ...others] = stack;
  if (monitor === undefined) return causes;
  for (const { id, name, kind } of monitor.groups) {
    const isLocation = kind === "availability-zone" || kind === "region";
    if (isLocation && others.every((other) => isIn(other, id))) causes.set(id, { name, monitor, dependency: null });
  }
  return causes;
}

const isIn = ({ groups }: NodeFacts, id: string): boolean => groups.some((group) => group.id === id);

/** Excludes scrape targets. A monitor that polls a database reports its outage instead of failing with it. */
function dependenciesOf({ definition: monitor, callees }: NodeFacts): readonly CallFacts[] {
  const isScraper = hasTrait(monitor, "scrapes") || callees.some(({ to }) => to.kind === "service");
  return callees.flatMap(skipProxies).filter(({ to, optional, condition, definition }) => {
    if (optional || condition === "fallback" || hasTrait(definition, "scrapes")) return false;
    // A time-series database is the monitor's own storage, even if an ingestion or query service also calls it.
    if (to.kind === "time-series-database") return false;
    return coordinatorKinds.has(to.kind) || (!isScraper && (to.role === "store" || to.role === "broker"));
  });
}

/** Returns the components that serve users and fail in this outage. */
function affectedBy({ nodes }: DesignFacts, id: string, dependency: NodeFacts | null): ReadonlySet<NodeFacts> {
  const affected =
    dependency === null
      ? nodes.filter((node) => isIn(node, id))
      : clientCallsOf(dependency)
          .filter((call) => isRequiredCall(call) && !isPooler(call.from))
          .map(({ from }) => from);
  return new Set(affected.filter((node) => !isMonitor(node) && node.role !== "source"));
}

function externalMonitorFix({ id, name }: NodeFacts): Fix {
  // Truncate the ID so that it fits in 64 characters with the suffixes.
  const target = `${id.slice(-40)}-external`;
  const settings = { billing: "requests", promisedAvailability: 0.999 };
  const heartbeat = { mode: "asynchronous", calls: 0.001 };
  return {
    title: `Send heartbeats from ${name} to an external monitor`,
    edit: {
      newNodes: [{ id: target, kind: "monitoring", name: "External monitor", settings }],
      newEdges: [{ id: `${target}-heartbeat`, source: id, target, name: "heartbeat", settings: heartbeat }],
    },
  };
}
