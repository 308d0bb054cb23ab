import {
  formatBytes,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
  formatRoughDuration,
} from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";

/** Matches the evidence keys whose values are fractions from 0 to 1. */
const fractionKeyPattern =
  /(^|[a-z])(utilization|availability|ratio|share|target|errorRate|probability|capacityLost)(?=$|[A-Z])/i;

/** Formats a value in the unit that its key implies, as in `waitMsP99`, `arrivalsPerSecond`, or `utilization`. */
export function formatEvidenceValue(name: string, value: number | string | null): string {
  if (typeof value === "string") return value;
  if (name === "timeToCollapseSeconds" && value !== null) return formatRoughDuration(value);
  if (/Ms($|[A-Z])/.test(name)) return formatDurationMs(value);
  if (/PerSecond$/.test(name) || /^arrivals/.test(name)) return formatRate(value);
  if (/^bytes|Bytes$/.test(name)) return formatBytes(value);
  if (/^monthly/.test(name)) return formatMoney(value);
  if (name === "load") return formatMultiple(value);
  if (/^headroom$|Load$/.test(name)) return formatLimit(value);
  if (fractionKeyPattern.test(name)) return formatPercent(value);
  return formatNumber(value);
}

/** Labels for keys that don't read well as text. The keys appear in JSON output, so they can't be renamed. */
const labelsByKey: Readonly<Record<string, string>> = {
  aftermathMs: "Time to stabilize",
  answeredRatio: "Availability",
  availability: "Availability (outages only)",
  answersInHour: "Responses per hour",
  answersPerSecond: "Responses",
  arrivalsWithoutPerSecond: "Arrivals without cache",
  askedPerSecond: "Offered load",
  askedUtilization: "Offered utilization",
  availabilityOfWeakest: "Lowest component availability",
  availabilityTogether: "Combined availability",
  availabilityWithoutIt: "Availability without component",
  bestMistakenShare: "Lowest false positive rate",
  busiestOverMean: "Max-to-mean load ratio",
  bytesNow: "Current size",
  bytesThen: "Projected size",
  calleeMaySpendMs: "Max downstream time",
  callsInCirclePerSecond: "Calls in cycle",
  clientsThatCallIt: "Calling clients",
  copies: "Replicas",
  daysTo80Percent: "Days until 80% full",
  downMs: "Downtime",
  factorTolerated: "Max load increase",
  failuresNotJudged: "Failure modes not checked",
  fittingTimeoutMs: "Suggested timeout",
  freeServersBehind: "Free origin capacity",
  fullAfterMs: "Time to saturation",
  fullestUtilizationWithout: "Highest utilization if removed",
  headroomBehind: "Downstream headroom",
  hitRatioThatFits: "Achievable hit ratio",
  hottestOverMean: "Hottest-to-mean load ratio",
  instancesAtMost: "Max instances",
  instancesAway: "Instances offline",
  keptMs: "Retention",
  latencyWithoutAnswerMs: "Latency if unresponsive",
  latencyWithoutMs: "Latency if removed",
  longestAnswerMs: "Max response time",
  lossMs: "Data loss window",
  lostInAnHourWithoutConsumers: "Messages lost in a 1-hour consumer outage",
  lostPerSecond: "Messages lost",
  lostRatio: "Message loss rate",
  messageCopies: "Message replicas",
  messagesHeldBack: "Message backlog",
  mistakenShare: "False positive rate",
  monthlyCostNow: "Current monthly cost",
  monthlyCostThen: "Projected monthly cost",
  mostAttemptsPerRequest: "Max attempts per request",
  mostWithinOneWindow: "Max requests per window",
  oneP99Ms: "Single-shard p99",
  parts: "Components",
  partsInCircle: "Components in cycle",
  partsWaitedFor: "Synchronous dependencies",
  partsWithoutReason: "Components without a rationale",
  queryMsThatFills: "Query time at saturation",
  refusedPerSecond: "Rejected",
  refusedShare: "Rejection rate",
  requestsConcernedPerSecond: "Affected requests",
  shardKind: "Shard type",
  shardsAsked: "Shards queried",
  shareHeldUp: "Traffic blocked",
  shareRefused: "Rejection rate",
  shareRejected: "Rejection rate",
  shareThatAsks: "Requests affected",
  shareThatEndsThere: "Requests misrouted",
  statedHitRatio: "Configured hit ratio",
  stores: "Data stores",
  takeoverMs: "Failover time",
  timeToCollapseSeconds: "Mean time to collapse",
  unlimitedEntries: "Entry points without a rate limit",
  unstoredWrites: "Unflushed writes",
  usersOver: "Users over the limit",
  usualMsP99: "Normal p99 latency",
  utilizationAtHalfTheHits: "Utilization at half the hit ratio",
  utilizationOfOne: "Utilization without sharding",
  utilizationWithout: "Utilization without cache",
  writesOfEachPerSecond: "Writes per instance",
};

/** Converts a key to a label without its unit: "arrivalsPerSecond" becomes "Arrivals". */
export function formatEvidenceLabel(name: string): string {
  const customLabel = labelsByKey[name];
  if (customLabel !== undefined) return customLabel;
  const label = name
    .replace(/PerSecond$/, "")
    .replace(/Ms(?=$|[A-Z])|Bytes$/, "")
    .replace(/([a-z])([A-Z])/g, "$1 $2")
    .toLowerCase()
    .replace(/\bshare\b/, "percentage");
  return label.charAt(0).toUpperCase() + label.slice(1);
}
