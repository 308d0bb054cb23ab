import { describeOutcome, formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { isVendorScaled } from "#src/analysis/metrics/text/resource-text.ts";
import { describeJourneyImpact } from "#src/analysis/what-if/describe-journey-impact.ts";
import type { Outage } from "#src/analysis/what-if/outage.ts";
import type { Consequence, JourneyConsequence, Verdict } from "#src/analysis/what-if/outage-impact-types.ts";
import { failsMoreOften, isUnusable } from "#src/analysis/what-if/outcome-change.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyRequests, nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { isDown, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { findById, indexById, maxBy, unique } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { TestOfType } from "../questions/question.ts";
import { type AnalyzedDesign, resolveEffect } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { findUndersized } from "./failures/describe-resizing.ts";
import { formatPatterns, matchNodes, pathOf } from "./match-nodes.ts";
import { categoryOf, isIn, namesOf, quoteJourney } from "./node-queries.ts";
import { describeOverload, findOverloadedNode, overloadFailure } from "./overloaded-nodes.ts";
import { hasAssumedStandby } from "./sketch/assume-settings.ts";
import { hasUnclearStandby, unclearStandbyResult } from "./sketch/unclear-standby.ts";

const severityRank = { fine: 0, degraded: 1, lost: 2 } as const satisfies Readonly<Record<Verdict, number>>;
const outcomes = { fine: "is unaffected", degraded: "is degraded but available", lost: "is unavailable" } as const;

export function checkOutage(
  { extent, parts, journey, atWorst }: TestOfType<"loss">,
  analyzed: AnalyzedDesign,
): CheckResult {
  const { design, sketch, report } = analyzed;
  const name = quoteJourney(design, journey);
  const matches = indexById(matchNodes(analyzed, parts));
  const testsRedundancy = extent === "one" && sketch !== null;
  const isUnclear = ({ target, scope }: Outage): boolean =>
    testsRedundancy && scope !== "zone" && hasUnclearStandby(sketch, ownerId(target));
  const isTested = (outage: Outage): boolean => {
    const { target, scope, isLeast } = outage;
    const match = matches.get(target);
    if (match === undefined || scope === "connection" || scope === "scenario") return false;
    // In a sketch, every component that the diagram doesn't leave single is assumed to survive an instance failure.
    if (testsRedundancy && scope !== "zone" && !sketch.singleIds.has(ownerId(target)) && !isUnclear(outage))
      return false;
    // The total outage of a sharded database takes down every shard, but the condition is about one.
    return extent === "one" || match.isPerShard === true ? isLeast : scope !== "instance";
  };
  const { consequences } = analyzed.outages(isTested);
  const journeyReport = itemById(report.journeys, journey);
  const overloaded = journeyReport && findOverloadedNode(analyzed, journeyReport);
  // The outage results assume that an overload is fixed, so they would pass.
  if ((journeyReport?.outcome && isUnusable(journeyReport.outcome)) || overloaded !== undefined) {
    const overload = describeOverload(analyzed);
    const found = `${name} fails even without an outage${overload ? `: ${overload}` : ""}`;
    return { holds: false, at: [journey], found, ...(overload !== null && overloadFailure(analyzed, overloaded?.id)) };
  }
  const results = consequences
    .filter(({ loss }) => isTested(loss))
    .map((consequence) => {
      const verdict = sizedVerdict(analyzed, consequence, journey);
      const { loss, journeys } = consequence;
      // A cache hides only some of the errors of a single point of failure. One of several typed shards isn't one.
      const isWhole = (loss.scope !== "zone" && loss.scope !== "instance") || isUnclear(loss);
      const keepsFailing = journeys.some((one) => one.id === journey && failsMoreOften(one));
      const isSpof = testsRedundancy && parts.includes("own") && isWhole && keepsFailing;
      return { ...consequence, verdict, isMiss: isSpof || severityRank[verdict] > severityRank[atWorst] };
    });
  const misses = results.filter(({ isMiss }) => isMiss);
  const certainMisses = misses.filter(({ loss }) => !isUnclear(loss));
  if (misses.length > 0 && certainMisses.length === 0)
    return unclearStandbyResult(design, unique(misses.map(({ loss }) => ownerId(loss.target))));
  const worst = maxBy(misses.length > 0 ? certainMisses : results, (item) => severityRank[item.verdict]);
  if (
    sketch !== null &&
    matches.size > 0 &&
    (worst === undefined || (extent === "one" && worst.verdict === "fine" && !worst.isMiss))
  ) {
    const found =
      extent === "one"
        ? `${name} survives an instance failure, assuming ${describeAssumed(analyzed, journey)}`
        : `${name} doesn't depend on the ${formatPatterns(analyzed, parts)}`;
    const amount = extent === "one" ? { amount: 1 } : {};
    const outageEffects =
      worst?.loss.effects ?? resolveEffect(analyzed, { type: "down", parts, take: "fullest", ...amount });
    return { holds: true, at: [journey], found, supposed: outageEffects };
  }
  if (worst === undefined)
    return {
      holds: false,
      at: [journey],
      found: `The design has no ${formatPatterns(analyzed, parts)}`,
      isMissing: true,
    };
  const { target, scope, effects } = worst.loss;
  const impact = findById(worst.journeys, journey);
  const after = impact?.after;
  const isOnlySlow = worst.verdict === "lost" && after !== undefined && !isDown(after);
  const outcome = isOnlySlow ? `can't keep up: ${describeOutcome(after)}` : outcomes[worst.verdict];
  const holds = !worst.isMiss;
  const result =
    worst.verdict === "degraded" && impact && failsMoreOften(impact)
      ? describePartialFailure(design, impact, holds)
      : `${name} ${outcome}`;
  // A partial failure alone would point at the cache that hides the rest, instead of at the outage.
  const down = holds || worst.verdict === "lost" ? [] : worst.journeys.filter(({ after }) => isDown(after));
  const others = down.filter(({ id }) => id !== journey).map(({ id }) => quoteJourney(design, id));
  const lead =
    others.length === 0 ? "" : `${joinWithAnd(others)} ${others.length > 1 ? "are" : "is"} unavailable. Also, `;
  return {
    holds,
    at: [target, journey],
    found: `If ${scope === "instance" ? "one instance of " : ""}${nodeName(design, target)} fails, ${lead}${result}`,
    supposed: effects,
    ...(!holds && { cause: `outage ${target}` }),
    ...(!holds && extent === "one" && scope !== "zone" && { advice: adviseRedundancy(analyzed, target) }),
  };
}

/** A condition that holds states the requests that still succeed, because they're the reason that it holds. */
function describePartialFailure(design: Design, impact: JourneyConsequence, holds: boolean): string {
  if (!holds) return capitalize(describeJourneyImpact(design, impact));
  const succeeded = formatShare(1 - sharesOf(impact.after).failed);
  return `${succeeded} of ${journeyRequests(design, impact.id)} still succeed`;
}

function describeAssumed(analyzed: AnalyzedDesign, journey: string): string {
  const { design } = analyzed;
  const undrawn = (pathOf(analyzed, journey)?.nodes ?? []).filter((id) => hasAssumedStandby(design.nodes.get(id)));
  if (undrawn.length === 0) return "that each component has a spare or a replica";
  return `spare instances and a standby for ${namesOf(design, undrawn)}`;
}

function adviseRedundancy(analyzed: AnalyzedDesign, id: string): string {
  const { design } = analyzed;
  const [name, category] = [nodeName(design, id), categoryOf(design.nodes.get(id))];
  if (category === "external")
    return `Call ${name} from a queue, or add a fallback, so that its outage doesn't fail the request.`;
  if (isVendorScaled(design.nodes.get(id)))
    return `${name} is a managed service, so more instances don't help. Add a fallback, or fail over to another region.`;
  const count = findUndersized(analyzed, id)?.neededInstances ?? "at least two";
  return category === "server" || category === "router"
    ? `Run ${count} instances of ${name} behind a load balancer, so that a crash or a deployment doesn't cause an outage.`
    : `Give ${name} a replica that can take over. With one machine, every failure is an outage and can lose data.`;
}

/** A cache outage that only overloads components of an assumed size degrades a journey: they still serve some of it. */
function sizedVerdict({ design, sketch }: AnalyzedDesign, consequence: Consequence, journey: string): Verdict {
  const { loss, saturated } = consequence;
  const verdict = verdictFor(consequence, journey);
  const isAssumed =
    saturated.length > 0 && saturated.every(({ node }) => sketch?.scaling.get(ownerId(node)) === "scaled");
  return verdict === "lost" && isAssumed && isIn(design, loss.target, "cache") ? "degraded" : verdict;
}

/** Impact that only lasts for the duration of a failover counts as degraded, not as an outage. */
function verdictFor({ journeys, interruption }: Consequence, id: string): Verdict {
  const lasting = findById(journeys, id);
  if (lasting !== undefined) return lasting.verdict;
  return interruption?.journeys.some((journey) => journey.id === id) === true ? "degraded" : "fine";
}
