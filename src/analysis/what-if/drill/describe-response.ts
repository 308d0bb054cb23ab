import { unique } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { describeFallbacks, failsRequests, listNodes } from "../format-what-if.ts";
import { listCallers, type OutageFacts } from "./outage-facts.ts";

interface OutageResponse {
  /** Sentences that describe the system's automatic response, if any. */
  readonly automatic: readonly string[];
  /** Sentences that describe the operator's actions. */
  readonly manual: readonly string[];
}

/** Lists the automatic and manual responses, most important first. */
export function listResponses(facts: OutageFacts): OutageResponse {
  const { design, consequence, risks } = facts;
  const failover = describeFailover(facts);
  const automatic = [...failover];
  if (consequence.loss.zoneLosses?.some(({ isStopped }) => !isStopped))
    automatic.push("The instances and standbys in the other zones receive its traffic.");
  automatic.push(...describeFallbacks(design, consequence), ...describeTrafficShift(facts));
  if (consequence.backlogs.length > 0)
    automatic.push(`Messages for ${listNodes(design, consequence.backlogs)} accumulate until it recovers.`);
  if (consequence.verdict === "fine") return { automatic, manual: [] };
  const fromRisks = unique(risks.map(({ response }) => response));
  return { automatic, manual: fromRisks.length + failover.length === 0 ? [defaultResponse(facts)] : fromRisks };
}

/** Describes the automatic and manual responses as one paragraph. */
export function describeResponse(facts: OutageFacts): string {
  const { automatic, manual } = listResponses(facts);
  if (automatic.length === 0 && facts.consequence.verdict === "fine")
    return `No action is needed, because no request waits for ${facts.name}.`;
  const { units, unitsActive = units } = facts.reliability;
  const missing = unitsActive < units ? "no instance left to fail over to, and no" : "no automatic failover or";
  return [
    ...(automatic.length === 0 ? [`${facts.name} has ${missing} fallback.`] : automatic),
    ...describeTimeouts(facts),
    ...(manual.length > 0 ? [`Manual steps: ${manual.join(" ")}`] : []),
  ].join(" ");
}

function defaultResponse({ kind, extent, reliability, consequence, isManaged }: OutageFacts): string {
  if (consequence.loss.zoneLosses !== undefined) return "Shed load, and start replacements in another zone.";
  if (kind.isContainer) return "Route users to another zone or region, if one is available.";
  if (isManaged) return "Contact the provider, disable the dependent features, and notify users.";
  return extent === "whole" && reliability.units > 1
    ? "Roll back the last change, then restart the instances."
    : "Restart or replace it.";
}

/** Describes the automatic failover. Returns an empty array if there is none. */
export function describeFailover({
  failover,
  extent,
  reliability,
  consequence,
  name,
  kind,
}: OutageFacts): readonly string[] {
  if (failover !== null)
    return [`It fails over automatically after ${formatDurationMs(failover.detectionMs + failover.promotionMs)}.`];
  if (consequence.interruption !== null)
    return [
      `Replicas in other locations are promoted automatically after ${formatDurationMs(consequence.interruption.lastsMs)}.`,
    ];
  const { units, unitsActive = units, unitsNeeded, partitions = 1 } = reliability;
  if (extent === "instance" && partitions > 1 && units <= unitsNeeded) {
    const isAbsorbed = kind.role === "cache" && !failsRequests(consequence);
    return isAbsorbed ? [`Reads of its keys miss until ${name} has cached them again.`] : [];
  }
  const others = unitsActive - 1;
  if (extent === "whole" || others === 0) return [];
  if (consequence.saturated.some(({ node }) => node === consequence.loss.target))
    return [`The rest of ${name} gets all requests, and can't keep up.`];
  return [
    others === 1
      ? `The other instance of ${name} handles all requests.`
      : `The other ${formatCount(others)} instances of ${name} handle its requests.`,
  ];
}

/** Describes the components that absorb the failed component's traffic without saturating. */
function describeTrafficShift({ consequence, design, extent, failover }: OutageFacts): readonly string[] {
  const { moreLoaded, saturated, fallbacks, verdict } = consequence;
  if (extent === "instance" || failover !== null || verdict === "lost") return [];
  const absorbing = moreLoaded.filter(
    ({ node, arrivalsBefore, arrivalsAfter }) =>
      arrivalsAfter > arrivalsBefore * 1.001 && ![...saturated, ...fallbacks].some((other) => other.node === node),
  );
  return absorbing.length === 0 ? [] : [`Its traffic shifts to ${listNodes(design, absorbing)}.`];
}

/** Describes the callers' timeouts for a total outage that affects users. */
function describeTimeouts(facts: OutageFacts): readonly string[] {
  const timeouts = unique(facts.calls.flatMap(({ timeoutMs }) => timeoutMs ?? []));
  if (facts.extent === "instance" || facts.consequence.verdict === "fine" || timeouts.length === 0) return [];
  const callers = listCallers(facts, ({ timeoutMs }) => timeoutMs !== null);
  return [
    `Calls from ${callers} time out ${timeouts.length === 1 ? "after" : "within"} ${formatDurationMs(Math.max(...timeouts))}.`,
  ];
}
