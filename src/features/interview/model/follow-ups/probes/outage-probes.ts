import { catalog } from "#library/catalog.ts";
import { failureSteps } from "#src/core/design/failure-answers.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { selectedOrWorstJourney } from "#src/core/metrics/worst-journey.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { buildDrill, stepTitles } from "#src/core/what-if/drill/drill.ts";
import { rankOutages } from "#src/core/what-if/drill/rank-outages.ts";
import { describeBacklogs, describeLoadImpact, describeUserImpact } from "#src/core/what-if/format-what-if.ts";
import type { Outage } from "#src/core/what-if/outage.ts";
import type { Consequence } from "#src/core/what-if/outage-impact-types.ts";
import { describeGivens } from "../../curveballs/describe-givens.ts";
import { type AnalyzedDesign, connectedJourneys, roleOf } from "../../evaluation/analyzed-design.ts";
import { classifyLatencyImpact, type UserImpact, userImpactAnswer } from "../../round/user-impact.ts";
import { buildNodeChoice, loadedNodes, type Probe, type ProbeResult, servesAllJourneys } from "../probe.ts";

/** Returns true if the diagram decides an outage's impact, and not the capacity or redundancy assumed for a sketch. */
function followsFromDiagram({ design, sketch }: AnalyzedDesign, { target, scope }: Outage): boolean {
  if (sketch === null || scope === "zone") return true;
  const drawn = sketch.drawn.nodes.get(target);
  if (drawn === undefined || catalog.get(drawn.kind)?.role === "cache") return false;
  const isUnchanged = (key: string): boolean => drawn.settings?.[key] === design.nodes.get(target)?.settings?.[key];
  return scope === "part" || ["instances", "standbys", "replicasPerShard"].every(isUnchanged);
}

const rankedOutages = new WeakMap<AnalyzedDesign, readonly Consequence[]>();

/**
 * Returns outages by descending impact, with one per set of equivalent nodes. Returns none if the design fails even
 * without an outage.
 */
function rankedOutagesOf(analyzed: AnalyzedDesign): readonly Consequence[] {
  const known = rankedOutages.get(analyzed);
  if (known !== undefined || !servesAllJourneys(analyzed)) return known ?? [];
  const outages = analyzed.outages((outage) => followsFromDiagram(analyzed, outage));
  const busy = new Set(idsOf(loadedNodes(analyzed)));
  const ranked = (outages.lostBefore.length > 0 ? [] : rankOutages(analyzed.design, outages))
    .map(({ consequence }) => consequence)
    .filter(({ loss }) => (loss.scope === "zone" ? (loss.withoutZones ?? []).length === 0 : busy.has(loss.target)));
  rankedOutages.set(analyzed, ranked);
  return ranked;
}

function userImpactOf({ verdict, journeys, interruption, slowest }: Consequence): readonly UserImpact[] {
  if (verdict === "lost") return ["standstill"];
  const isFailing = journeys.some(
    ({ failedPerSecond, offeredPerSecond }) => failedPerSecond > 0.001 * offeredPerSecond,
  );
  // If a journey is down during a failover, accept both answers.
  if (interruption?.journeys.some((journey) => journey.verdict === "lost")) return ["standstill", "failures"];
  if (isFailing || interruption !== null) return ["failures"];
  return classifyLatencyImpact(slowest?.beforeMs ?? null, slowest?.afterMs ?? null, journeys.length > 0);
}

const impactWeights: Readonly<Record<UserImpact, number>> = {
  standstill: 0.9,
  failures: 0.6,
  waiting: 0.5,
  nothing: 0.25,
};

function outageQuestionFields(
  { design }: AnalyzedDesign,
  consequence: Consequence,
): Omit<ProbeResult, "text" | "answer"> {
  const { loss, saturated, moreLoaded } = consequence;
  const [worst = "nothing", milder] = userImpactOf(consequence);
  const impact = milder === "failures" ? milder : worst;
  const backlogs = describeBacklogs(design, consequence).slice(0, 1);
  const loads = saturated.length + moreLoaded.length > 0 ? describeLoadImpact(design, consequence).slice(0, 1) : [];
  return {
    of: loss.target,
    about: [loss.target],
    // Give region outages a low priority, because they're rare and few designs need to survive one.
    weight: design.nodes.get(loss.target)?.kind === "region" ? 0.2 : impactWeights[impact],
    worked: [...loads, ...describeUserImpact(design, consequence), ...backlogs].join(" "),
    shows: [loss.target, ...(saturated.length > 0 ? saturated : moreLoaded.slice(0, 1)).map(({ node }) => node)],
    supposed: loss.effects,
  };
}

const givensOf = (analyzed: AnalyzedDesign, { loss, saturated, moreLoaded }: Consequence): string =>
  describeGivens(analyzed, loss.effects, (saturated[0] ?? moreLoaded[0])?.node);

/** Asks what users see in each outage that `describe` has a text for. */
const userImpactProbe = (
  id: string,
  describe: (analyzed: AnalyzedDesign, consequence: Consequence, name: string) => string | null,
): Probe => ({
  id,
  dimension: "failure",
  from: "junior",
  phase: "deepen",
  generate: (analyzed) =>
    rankedOutagesOf(analyzed).flatMap((consequence) => {
      const outage = describe(analyzed, consequence, nodeName(analyzed.design, consequence.loss.target));
      if (outage === null) return [];
      const text = `${outage} at peak load. ${givensOf(analyzed, consequence)}What do users see?`;
      return {
        ...outageQuestionFields(analyzed, consequence),
        text,
        answer: userImpactAnswer(...userImpactOf(consequence)),
      };
    }),
});

export const cacheOutageProbe: Probe = userImpactProbe("cache-dies", (analyzed, { loss }, name) => {
  const hasHits =
    roleOf(analyzed, loss.target) === "cache" && itemById(analyzed.report.nodes, loss.target)?.cache?.hitRatio;
  return loss.scope === "part" && hasHits ? `${loss.isLeast ? "" : "All of "}${name} goes down` : null;
});

export const instanceFailureProbe: Probe = userImpactProbe("one-dies", (analyzed, consequence, name) => {
  const { target, scope, isLeast } = consequence.loss;
  if (!isLeast || scope === "zone" || (scope === "part" && roleOf(analyzed, target) === "cache")) return null;
  // No option describes work that's only delayed, such as a late notification.
  if (userImpactOf(consequence)[0] === "nothing" && describeBacklogs(analyzed.design, consequence).length > 0)
    return null;
  const hasPrimary = analyzed.report.data.stores.some(
    ({ node, oneLost }) => node === target && oneLost.remedy === "failover",
  );
  return `${scope === "part" ? "" : hasPrimary ? "A primary of " : "One instance of "}${name} fails`;
});

export const zoneOutageProbe: Probe = {
  id: "zone-dark",
  dimension: "failure",
  from: "mid",
  phase: "deepen",
  generate: (analyzed) =>
    rankedOutagesOf(analyzed)
      .filter(({ loss }) => loss.scope === "zone")
      .map((consequence) => {
        const journeys = connectedJourneys(analyzed).slice(0, 4);
        const isDown = (id: string) => consequence.journeys.some((one) => one.id === id && one.verdict === "lost");
        const survivingIndexes = journeys.flatMap(({ id }, index) => (isDown(id) ? [] : [index]));
        return {
          ...outageQuestionFields(analyzed, consequence),
          text: `${nodeName(analyzed.design, consequence.loss.target)} goes down. ${givensOf(analyzed, consequence)}After failover, which journeys still work, at least partially?`,
          answer: {
            type: "choice",
            options: [...journeys.map(({ id }) => journeyName(analyzed.design, id)), "None"],
            right: survivingIndexes.length === 0 ? [journeys.length] : survivingIndexes,
            many: true,
          },
        };
      }),
};

export const downtimeProbe: Probe = {
  id: "worst-minutes",
  needsSizes: true,
  dimension: "failure",
  from: "senior",
  phase: "deepen",
  generate(analyzed) {
    const journey = selectedOrWorstJourney(analyzed.report, null, "availability");
    if (journey === null) return [];
    const { cutSets, downtimeMinutesPerYear } = journey;
    const scope = analyzed.report.journeys.length === 1 ? "" : ` for ${journeyName(analyzed.design, journey.id)}`;
    const singles = cutSets.filter(({ nodes }) => nodes.length === 1);
    const [worst] = singles;
    if (worst === undefined) return [];
    const right = singles
      .filter(({ shareOfDowntime }) => shareOfDowntime >= 0.9 * worst.shareOfDowntime)
      .flatMap(({ nodes }) => nodes);
    const ranked = [...singles.flatMap(({ nodes }) => nodes), ...idsOf(loadedNodes(analyzed))];
    const answer = buildNodeChoice(analyzed, ranked, right);
    if (answer === null) return [];
    const minutes = formatNumber(worst.shareOfDowntime * downtimeMinutesPerYear, { digits: 2 });
    const node = itemById(analyzed.report.nodes, worst.nodes[0]);
    const failsOver = worst.awaitingCopy.length > 0 || node?.failsOver === true;
    const redundancyReason =
      (node?.units ?? 1) > 1 ? "several of its instances can fail at the same time" : "it has no redundancy";
    const reason = failsOver ? "it's unavailable during failover" : redundancyReason;
    return {
      text: `Which single component causes the most downtime per year${scope}?`,
      weight: 0.3 + downtimeMinutesPerYear / 2000,
      answer,
      worked: `${nodeName(analyzed.design, worst.nodes[0] ?? "")} causes ${minutes} of the ${formatNumber(downtimeMinutesPerYear, { digits: 2 })} minutes of downtime per year because ${reason}.`,
      shows: right,
      figure: { of: "outages", id: journey.id, figure: "downtimeMinutesPerYear" },
    };
  },
};

export const incidentWalkthroughProbe: Probe = {
  id: "six-steps",
  dimension: "failure",
  from: "senior",
  phase: "deepen",
  generate(analyzed) {
    const worst = rankedOutagesOf(analyzed).find(({ loss }) => loss.isLeast && loss.scope !== "zone");
    const drill = worst && buildDrill({ design: analyzed.design, report: analyzed.report, catalog }, worst);
    if (!drill) return [];

    return {
      ...outageQuestionFields(analyzed, drill.consequence),
      text: `${drill.title} fails at peak load, and you get paged. Walk me through it: how do you detect it, who's affected, how do you respond, and how do you prevent it from recurring?`,
      weight: 0.5,
      answer: { type: "words" },
      worked: failureSteps.map((step) => `${stepTitles[step].title}: ${drill.answers[step]}`).join("\n"),
    };
  },
};
