import { minutesPerAverageYear, severityLimits, severityOf } from "#src/core/component-api/rules/failure-impact.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { assumedLimitOf, isRateLimited } from "#src/core/metrics/assumed-limits.ts";
import { type RiskTopic, type Severity, severities } from "#src/core/results/finding.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { insufficientRedundancyRuleId, lastingHarmRules, outageRules } from "../classify-risk.ts";
import type { CompleteFinding } from "./complete-finding.ts";
import type { UserImpact } from "./user-impact.ts";

/** These rules report a component whose load exceeds its capacity or limit. */
export const overloadRules: ReadonlySet<string> = new Set([
  "structure.saturated",
  "structure.push-overload",
  "node.rejects",
  "storage.throttling",
  "external.rate-limited",
  "gateway.rate-limit",
]);

/** These rules report a component that is close to its capacity or limit. */
const headroomRules: ReadonlySet<string> = new Set([
  "node.above-safe-line",
  "node.near-rate-limit",
  "structure.survivors-overloaded",
  "gateway.bottleneck",
  "load-balancer.uneven",
  "queue.consumer-lag",
  "database.slow-query",
  "websocket.connection-limit",
]);

/** In these rules' findings, the busy component is the second entry in `nodes`. */
const calleeRules: ReadonlySet<string> = new Set(["load-balancer.uneven", "queue.consumer-lag"]);

/** These rules report downtime, so their severity is capped unless the user set an availability SLO. */
const downtimeRules: ReadonlySet<string> = new Set([
  "structure.single-point-of-failure",
  insufficientRedundancyRuleId,
  "structure.synchronous-chain",
  "structure.single-zone",
  "structure.zone-outage",
  "structure.orchestrator-single",
  "database.primary-down",
  "load-balancer.down",
  "queue.broker-down",
  "cache.down",
  "external.down",
  "gateway.auth-down",
  "storage.region-outage",
]);

/** These rules report lost data or an exposed data store, which matter with or without an SLO. */
const dataRules: ReadonlySet<string> = new Set([
  "structure.data-dies-with-instance",
  "structure.write-behind-loss",
  "structure.exposed-data-store",
  "database.corruption",
  "database.disk-full",
  "queue.message-loss",
  "storage.accidental-deletion",
]);

/** These rules compare the design with an objective that the user set. */
const objectiveRules: ReadonlySet<string> = new Set([
  "target.latency-missed",
  "target.availability-missed",
  "target.budget-missed",
  "structure.recovery-target",
  "structure.late-return",
]);

/** These rules estimate how often their trigger occurs, which no setting confirms, so they're never critical. */
const estimatedRules: ReadonlySet<string> = new Set([
  "structure.duplicate-charge",
  "structure.shared-coordinator",
  "structure.monitoring-shares-failure",
  "structure.shared-partner-queue",
  "structure.data-outgrows-memory",
  "structure.stalled-change-stream",
  "structure.reconnect-storm",
  "gateway.cascade",
  "external.slow",
]);

/** The assumption that a capacity risk depends on. */
export type Assumption =
  | { readonly type: "capacity" | "quota"; readonly component: NodeFacts; readonly setting: string }
  | { readonly type: "partitions"; readonly component: NodeFacts; readonly stream: NodeFacts }
  | { readonly type: "traffic"; readonly component: NodeFacts; readonly call: CallFacts };

export interface Rating {
  readonly severity: Severity;
  readonly assumption: Assumption | null;
  readonly topic?: RiskTopic | undefined;
  /** The default without which an outage would be harmless. */
  readonly condition?: string | undefined;
  /** True if the user's own values cause the risk, in a design that otherwise has defaults. */
  readonly isConfigured?: boolean;
}

const lower = (a: Severity, b: Severity): Severity => (severities.indexOf(a) > severities.indexOf(b) ? a : b);
const higher = (a: Severity, b: Severity): Severity => (lower(a, b) === a ? b : a);

/**
 * Computes a finding's severity from its impact, lowered if it depends on an assumption. Returns null if the component
 * has inferred settings and the finding only repeats an overload or an auto-sizing result.
 * @param nodes IDs of the finding's components, starting with its subject
 */
export function rateFinding(
  rule: string,
  finding: CompleteFinding,
  nodes: readonly string[],
  design: DesignFacts,
  use: UserImpact,
): Rating | null {
  const byImpact = severityOf(use.overall);
  const component = itemById(design.nodes, nodes[calleeRules.has(rule) ? 1 : 0]);
  const record = component && (itemById(design.nodes, ownerId(component.id)) ?? component).definition;
  if (!overloadRules.has(rule) && !headroomRules.has(rule)) {
    const ceiling = ceilingWithoutSlo(rule, finding, design, record?.guessed !== undefined);
    const configured = record?.guessed && !use.isMarginal ? configuredFloor(rule, finding, use, component) : undefined;
    const floor = higher(severityOf(use.userSet), configured ?? minSeverityOf(rule, finding, component));
    const severity = higher(floor, lower(byImpact, ceiling));
    const topic = !configured && isVendorOutage(rule, finding, component, use) ? "vendor-slas" : finding.topic;
    const limit = topic === undefined ? specificCeiling(rule, finding, use) : genericCeiling(topic, finding, use);
    const condition = topic === undefined ? conditionOf(rule, nodes, design) : undefined;
    const max = lower(finding.maxSeverity ?? "critical", condition === undefined ? limit : lower(limit, "medium"));
    const canWait = downtimeRules.has(rule) && use.isSecondary && record?.guessed && isStandaloneApp(component);
    return {
      severity: canWait || isUnspecifiedBroker(rule, component) ? "low" : lower(severity, max),
      assumption: null,
      topic,
      condition,
      isConfigured: configured !== undefined && !canWait,
    };
  }
  if (component === undefined || record?.guessed === undefined) return { severity: byImpact, assumption: null };
  if (isRedundant(rule, component)) return null;
  const assumption = assumptionOf(rule, component, record);
  const isTight = rule === "structure.survivors-overloaded" || component.metrics.demandUtilization > utilizationTarget;
  if (assumption === null && headroomRules.has(rule) && isTight)
    return { severity: higher(byImpact, "medium"), assumption, isConfigured: true };
  const ceiling = rule === "node.above-safe-line" && assumption?.type !== "traffic" ? "low" : "medium";
  const isDefault = rule === "structure.survivors-overloaded" && assumption?.type === "capacity";
  const condition = isDefault ? `the default capacity of ${component.name}` : undefined;
  return { severity: assumption === null ? byImpact : lower(byImpact, ceiling), assumption, condition };
}

function configuredFloor(
  rule: string,
  finding: CompleteFinding,
  use: UserImpact,
  node?: NodeFacts,
): Severity | undefined {
  if (!node || !(rule === "structure.single-point-of-failure" || outageRules.has(rule))) return finding.minSeverity;
  const hasNoSpare = node.metrics.units === 1 && node.metrics.availabilityFrom === "failures-and-repairs";
  const isChosen = isSetToOne(node) || userSettings(node.definition)["standbys"] === 0;
  const hasData = ["store", "cache", "broker"].includes(node.role);
  if (hasData && hasNoSpare && isChosen && "singlePointOfFailure" in finding && use.trafficFraction >= majorFraction)
    return "high";
  const isSet = node.role === "external" ? isConfirmed(node.definition, "promisedAvailability") : isSetToOne(node);
  return isSet && Math.max(...node.outageErrorRates.values()) >= noticeableErrorRate ? "medium" : undefined;
}

/** A stateless app with no gateway in front and no pipeline behind it restarts in minutes and loses nothing. */
const isStandaloneApp = (node: NodeFacts | undefined): boolean =>
  node?.role === "server" &&
  node.callers.every(({ from }) => from.role === "source") &&
  node.callees.every(({ to }) => to.role !== "broker");

/** Two cache instances count as shards, but a sketch can also mean a primary and its replica. */
export const mayBeReplicaPair = ({ kind, metrics, definition }: NodeFacts): boolean =>
  kind === "cache" && metrics.partitions === 2 && !isConfirmed(definition, "copies");

export const isSetToOne = ({ definition }: NodeFacts): boolean =>
  definition.guessed !== undefined && userSettings(definition)["instances"] === 1;

/** A sketch doesn't show whether an async producer fails or buffers its messages while a managed broker is down. */
export const mayBeBuffered = ({ role, definition, callers, metrics }: NodeFacts): boolean =>
  role === "broker" &&
  !!definition.guessed &&
  metrics.availabilityFrom === "service-level" &&
  callers.every(({ mode }) => mode === "asynchronous");

export const hasAssumedSla = ({ metrics, definition }: NodeFacts): boolean =>
  metrics.availabilityFrom === "service-level" && !isConfirmed(definition, "promisedAvailability");

function conditionOf(rule: string, ids: readonly string[], design: DesignFacts): string | undefined {
  const [failed, loaded] = ids.slice(0, 2).map((id) => itemById(design.nodes, ownerId(id)));
  if (loaded && ["cache.down", "cache.miss-storm", insufficientRedundancyRuleId].includes(rule))
    return assumedLimitOf(loaded.definition, loaded.metrics) ? `the default capacity of ${loaded.name}` : undefined;
  if (!failed || !downtimeRules.has(rule)) return undefined;
  if (mayBeReplicaPair(failed)) return "whether its two instances are shards or replicas";
  if (mayBeBuffered(failed)) return "whether producers wait for an acknowledgment";
  return hasAssumedSla(failed) ? `an assumed SLA for ${failed.name}` : undefined;
}

/** A queue that's sketched with no product or size is as likely to be managed as to run on one machine. */
const isUnspecifiedBroker = (rule: string, node: NodeFacts | undefined): boolean =>
  downtimeRules.has(rule) &&
  node?.role === "broker" &&
  !!node.definition.guessed &&
  !["productId", "instances"].some((key) => node.isSet(key));

/** A failure that affects at least this fraction of a journey or a consumer effectively stops it (a convention). */
const majorFraction = 0.5;
const thirdPartyErrorRate = 0.1;

/** Whether the finding says only that a managed service can be down for as long as its SLA allows. */
function isVendorOutage(
  rule: string,
  finding: CompleteFinding,
  component: NodeFacts | undefined,
  use: UserImpact,
): boolean {
  if (!downtimeRules.has(rule) || component?.metrics.availabilityFrom !== "service-level") return false;
  const involvesOthers = rule !== "external.down" && finding.nodes.some((id) => id !== component.id);
  if (involvesOthers || use.userSet >= severityLimits.high) return false;
  // Unlike its cloud platform, a third party is a dependency that a journey can be designed to survive.
  const hurtsJourney =
    component.kind === "payment-provider" || Math.max(...component.outageErrorRates.values()) >= thirdPartyErrorRate;
  return !(component.role === "external" && hurtsJourney && !use.isMarginal);
}

function genericCeiling(topic: RiskTopic, { budgetImpact }: CompleteFinding, use: UserImpact): Severity {
  if (topic === "poison-messages") return (budgetImpact.degraded ?? 0) >= majorFraction ? "medium" : "low";
  return topic === "timeouts" && use.userSet >= severityLimits.high && !use.isBackground ? "medium" : "low";
}

function specificCeiling(rule: string, { budgetImpact }: CompleteFinding, use: UserImpact): Severity {
  const isDowntime = downtimeRules.has(rule) || rule === "gateway.cascade" || rule === "external.slow";
  if (isDowntime && use.userSet === 0 && use.isMarginal) return "low";
  // Delayed work doesn't count against an availability SLO.
  if (isDowntime && use.isBackground && budgetImpact.journeys === undefined) return "medium";
  return estimatedRules.has(rule) ? "high" : "critical";
}

/** An outage that fails less than this fraction of every journey's requests has no minimum severity (a convention). */
const noticeableErrorRate = 0.02;

/** Some risks matter even if they use little error budget, which depends on estimated failure rates. */
function minSeverityOf(
  rule: string,
  { budgetImpact, assumes }: CompleteFinding,
  component: NodeFacts | undefined,
): Severity {
  if (rule === "structure.no-consumer" || rule === "structure.duplicate-charge") return "high";
  if (lastingHarmRules.has(rule) && assumes.length === 0) return "medium";
  if (rule !== "structure.single-point-of-failure" && rule !== insufficientRedundancyRuleId) return "low";
  const isNoticeable = Math.max(...(budgetImpact.journeys?.values() ?? [])) >= noticeableErrorRate;
  // A provider runs a managed service on many machines, so only its SLA decides.
  return isNoticeable && component?.metrics.availabilityFrom !== "service-level" ? "medium" : "low";
}

function isRedundant(rule: string, { metrics }: NodeFacts): boolean {
  if (rule === "structure.push-overload") return metrics.saturatedBy !== null;
  if (!headroomRules.has(rule) || rule === "websocket.connection-limit") return false;
  return isOverloaded(metrics) || (metrics.autoSized === true && !exceedsTarget(metrics.demandUtilization));
}

function ceilingWithoutSlo(rule: string, finding: CompleteFinding, design: DesignFacts, isSketch: boolean): Severity {
  if (objectiveRules.has(rule)) return "critical";
  const { recoveryTimeObjectiveMs, recoveryPointObjectiveMs } = design.requirements;
  if (rule === "database.primary-down" && (recoveryTimeObjectiveMs ?? recoveryPointObjectiveMs) !== undefined)
    return "critical";
  // The rule reports a whole year of downtime only for an early collapse at a capacity that the user set.
  if (rule === "structure.retry-storm" && finding.budgetImpact.minutesPerYear >= minutesPerAverageYear)
    return "critical";
  // A cache outage that overloads other components is a cascading failure, and can outlast the downtime.
  const isCascade = rule === "cache.down" && finding.nodes.length > 0;
  if (downtimeRules.has(rule) && !isCascade) return "medium";
  if (!isSketch) return "critical";
  return dataRules.has(rule) || isCascade || finding.budgetImpact.minutesPerYear >= minutesPerAverageYear
    ? "high"
    : "medium";
}

function assumptionOf(rule: string, component: NodeFacts, record: DesignNode): Assumption | null {
  const { metrics, role } = component;
  const stream = metrics.autoSized || (metrics.backlog?.idleInstances ?? 0) > 0 ? limitingStream(component) : undefined;
  const setting = assumedLimitOf(record, metrics);
  if (stream !== undefined && (setting !== null || !isConfirmed(stream.definition, "partitions")))
    return { type: "partitions", component, stream };
  if (setting === null) {
    const call = guessedCallTo(component);
    return call === undefined ? null : { type: "traffic", component, call };
  }
  if (isRateLimited(metrics) || role === "external" || rule === "storage.throttling")
    return { type: "quota", component, setting };
  return { type: "capacity", component, setting };
}

export function isConfirmed(record: DesignNode, setting: string): boolean {
  return record.guessed === undefined || Object.hasOwn(userSettings(record), setting);
}

/** Returns the event stream that this consumer reads, if it has no spare partition for another consumer instance. */
function limitingStream({ callers, metrics }: NodeFacts): NodeFacts | undefined {
  const partitions = sumBy(callers, ({ from }) => Number(from.settings["partitions"]));
  return partitions <= (metrics.instances ?? 1) ? callers[0]?.from : undefined;
}

/** Returns the nearest upstream connection whose traffic volume was inferred. */
function guessedCallTo(component: NodeFacts): CallFacts | undefined {
  const reached = new Set([component]);
  const journeys = new Set(component.visits.map(({ journey }) => journey.id));
  const leadsHere = ({ role, visits }: NodeFacts): boolean =>
    role === "source" || visits.some(({ journey }) => journeys.has(journey.id));
  for (const { callers } of reached) {
    const active = callers.filter(({ callsPerSecond, from }) => callsPerSecond > 0 && leadsHere(from));
    const guessed = active.find(isTrafficGuessed);
    if (guessed !== undefined) return guessed;
    for (const { from } of active) reached.add(from);
  }
  return undefined;
}

function isTrafficGuessed({ definition, condition, from, followsRoutes }: CallFacts): boolean {
  if (definition.guessed === undefined) return false;
  if (followsRoutes) return isGuessed(definition, "batch");
  if (["condition", "calls", "batch"].some((key) => isGuessed(definition, key))) return true;
  if (condition === "miss") return definition.settings?.["condition"] === undefined;
  // A read-only or write-only call also counts as inferred if the journey's read/write mix was.
  const isSplit = from.visits.some(({ journey }) => isGuessed(journey.definition, "operation"));
  return (condition === "read" || condition === "write") && isSplit;
}
