import { minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { redundancyFix } from "#src/core/component-api/rules/fixes.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { suggestRecoveryStrategy } from "#src/core/metrics/text/data-text.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { zoneOutageRule } from "./zone-outage-rule.ts";

const isDataStore = ({ role }: NodeFacts): boolean => role === "store" || role === "replica";

/** Estimate: a region fails once every 20 years, for four hours. */
const regionOutagesPerYear = 0.05;
const regionOutageMinutes = 240;

/** Estimated downtime: one breach every 10 years that takes a day to resolve. */
const breachMinutesPerYear = 144;

const singleZone: StructuralRule = {
  id: "structure.single-zone",
  title: "Data in a single zone",
  waitsForReview: true,
  firesWhen: "The design spans multiple zones, but a data store and all of its replicas are in one.",
  source: "Barroso, Hölzle, and Ranganathan 2018, The Datacenter as a Computer, ch. 7: failure domains.",
  check: ({ design, report, nameOf }) => {
    const zones = new Set(design.nodes.flatMap((node) => zoneOf(node) ?? []));
    if (zones.size < 2) return [];
    const availabilities = new Map(report.nodes.map(({ id, availability }) => [id, availability]));
    return design.nodes
      .filter((node) => node.role === "store" && node.visits.length > 0)
      .flatMap((node) => {
        const replicaNodes = [node, ...node.callees.flatMap(({ mode, to }) => (mode === "replication" ? [to] : []))];
        const [zone, ...others] = new Set(replicaNodes.map(zoneOf));
        if (zone === undefined || zone === null || others.length > 0) return [];
        const zoneAvailability = availabilities.get(zone) ?? 1;
        return [
          {
            nodes: [node.id, zone],
            budgetImpact: { lost: 1, minutesPerYear: (1 - zoneAvailability) * minutesPerAverageYear },
            title: `${node.name} runs only in ${nameOf(zone)}`,
            evidence: { copies: replicaNodes.length, zonesInUse: zones.size, zoneAvailability },
            impact: `The design spans ${formatQuantity(zones.size, "zone")}, but ${replicaNodes.length > 1 ? `all ${replicaNodes.length} replicas of this data are` : "this data is"} in one. If ${nameOf(zone)} goes down, all requests that need the data fail (${formatDurationMs((1 - zoneAvailability) * minutesPerAverageYear * 60_000, { digits: 2 })} per year).`,
            detection: `Monitor the overall health of ${nameOf(zone)}.`,
            response: "Wait for the zone to recover, or restore a backup in another zone.",
            prevention: "Add a standby or replica in another zone.",
          },
        ];
      });
  },
};

/** Returns the ID of the innermost availability zone that contains the component, or null if there is none. */
function zoneOf({ groups }: NodeFacts): string | null {
  return groups.find(({ kind }) => kind === "availability-zone")?.id ?? null;
}

const recoveryTarget: StructuralRule = {
  id: "structure.recovery-target",
  title: "Region outage exceeds the RTO or RPO",
  waitsForReview: false,
  firesWhen: "The disaster recovery strategy can't meet the RTO or RPO.",
  source: "AWS 2021, Disaster Recovery of Workloads on AWS: recovery times by strategy.",
  supersedes: ["structure.single-point-of-failure"],
  check: ({ design, report, nameOf }) =>
    report.data.recovery
      .filter(({ meetsTime, meetsLoss }) => meetsTime === false || meetsLoss === false)
      .map((recovery) => {
        const { region, strategy, downMs, lossMs, meetsTime, meetsLoss } = recovery;
        const { recoveryTimeObjectiveMs = null, recoveryPointObjectiveMs = null } = design.requirements;
        const regionName = region === null ? "the region" : nameOf(region);
        const misses = [
          ...(meetsTime === false
            ? [
                `All requests fail ${downMs === null ? "until the region recovers" : `for ${formatDurationMs(downMs.most)}`}, and the RTO is ${formatDurationMs(recoveryTimeObjectiveMs)}.`,
              ]
            : []),
          ...(meetsLoss === false
            ? [
                `${lossMs === null ? "All data" : `The last ${formatDurationMs(lossMs.most)} of writes`} may be lost, and the RPO is ${recoveryPointObjectiveMs === 0 ? "zero" : formatDurationMs(recoveryPointObjectiveMs)}.`,
              ]
            : []),
        ];
        return {
          nodes: region === null ? [] : [region],
          budgetImpact: {
            journeys: new Map(design.journeys.map(({ id }) => [id, 1])),
            lost: 1,
            minutesPerYear: regionOutagesPerYear * (downMs === null ? regionOutageMinutes : downMs.most / 60_000),
          },
          title: `An outage of ${regionName} exceeds the ${meetsTime === false ? "RTO" : "RPO"}`,
          evidence: {
            strategy,
            downMs: downMs?.most ?? null,
            lossMs: lossMs?.most ?? null,
            recoveryTimeObjectiveMs,
            recoveryPointObjectiveMs,
          },
          impact: `${strategy === "none" ? "No disaster recovery strategy is set" : `The disaster recovery strategy is ${strategy.replaceAll("-", " ")}`}. ${misses.join(" ")}`,
          detection: `All health checks in ${regionName} fail simultaneously.`,
          response: "Follow the disaster recovery plan. Rehearse it in advance.",
          prevention: `${suggestRecoveryStrategy(recovery) ?? "Reduce cross-region replication lag, and rehearse the failover"}.`,
        };
      }),
};

const exposedStore: StructuralRule = {
  id: "structure.exposed-data-store",
  title: "Publicly accessible data store",
  waitsForReview: true,
  firesWhen: "A data store is in a public network, or clients call it directly.",
  source: "NIST SP 800-41 rev. 1 (2009), Guidelines on Firewalls and Firewall Policy.",
  check: (context) =>
    context.design.nodes
      // Clients are expected to access object storage directly with presigned URLs.
      .filter((node) => isDataStore(node) && node.kind !== "object-storage")
      .flatMap((node) => {
        const clients = node.callers.filter(({ from }) => from.role === "source").map(({ from }) => from.name);
        const network = publicNetworkOf(node, context);
        // Analysts query a warehouse directly, and a managed service authenticates each request.
        const expectsClients =
          node.kind === "data-warehouse" ||
          (node.metrics.availabilityFrom === "service-level" && node.kind !== "relational-database");
        if ((clients.length === 0 || expectsClients) && network === null) return [];
        const exposure =
          network === null
            ? `it's called directly by ${formatNameList(clients)}`
            : `it's in a public network (${network.name})`;
        return [
          {
            nodes: [node.id],
            budgetImpact: { lost: 1, minutesPerYear: breachMinutesPerYear },
            // The clients may be internal.
            ...(network === null && { maxSeverity: "medium" as const }),
            title: `${node.name} is ${network === null ? "directly accessible to clients" : "publicly accessible"}`,
            evidence: { clientsThatCallIt: clients.length, publicNetwork: network?.name ?? null },
            impact: `Because ${exposure}, one stolen password or vulnerability exposes all of its data.`,
            detection: `${node.name} gets connections from unknown IP addresses.`,
            response: "Block public access, rotate all passwords, and review its access log.",
            prevention: `Move ${node.name} to a private network, behind a service that authenticates requests.`,
          },
        ];
      }),
};

/** Returns the component's innermost network if that network is public. */
function publicNetworkOf({ groups }: NodeFacts, { analysis }: StructureContext): { readonly name: string } | null {
  const network = groups.find(({ kind }) => kind === "network");
  const settings = network && analysis.compiled.resolved.nodeById.get(network.id)?.settings;
  return network !== undefined && settings?.["access"] === "public" ? network : null;
}

/** Component types that monitor, start, or restart other components. */
const controlPlaneKinds: ReadonlySet<string> = new Set([
  "orchestrator",
  "task-scheduler",
  "monitoring",
  "heartbeat-monitor",
]);

const singleControlPlane: StructuralRule = {
  id: "structure.orchestrator-single",
  title: "Control plane without redundancy",
  waitsForReview: true,
  firesWhen: "A monitor, scheduler, or orchestrator has only one instance.",
  source: "Burns et al. 2016, Borg, Omega, and Kubernetes (CACM 59): a replicated control plane.",
  check: ({ design }) =>
    design.nodes
      .filter(
        ({ kind, metrics }) =>
          controlPlaneKinds.has(kind) && metrics.units === 1 && metrics.availabilityFrom === "failures-and-repairs",
      )
      .map((node) => {
        const { availability } = node.metrics;
        return {
          nodes: [node.id],
          budgetImpact: {
            ...(node.kind !== "task-scheduler" && { journeys: new Map(design.journeys.map(({ id }) => [id, 1])) }),
            degraded: 1,
            minutesPerYear: (1 - availability) * minutesPerAverageYear,
          },
          maxSeverity: "low",
          title:
            node.kind === "task-scheduler"
              ? `${node.name} has no standby`
              : `An outage of ${node.name} would go undetected`,
          evidence: { units: node.metrics.units, availability },
          impact: `Its only instance is down for ${formatDurationMs((1 - availability) * minutesPerAverageYear * 60_000, { digits: 2 })} per year. During that time, ${node.kind === "task-scheduler" ? "no scheduled jobs start" : `failed components aren't ${node.kind === "orchestrator" ? "restarted" : "detected"}`}.`,
          detection: `Monitor a heartbeat from ${node.name} externally.`,
          response: "Restart it manually, then check every component that it monitors.",
          prevention: "Add a standby in another zone.",
          ...redundancyFix(node),
        };
      }),
};

export const placementRules: readonly StructuralRule[] = [
  singleZone,
  zoneOutageRule,
  recoveryTarget,
  exposedStore,
  singleControlPlane,
];
