import { transactionalKinds } from "#library/families.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { isTargetedBy } from "#src/analysis/compile/scenario.ts";
import { isRestatedBy, risksMissingFrom } from "#src/analysis/risks/diff-risks.ts";
import { formatSimilar } from "#src/analysis/risks/entry-text.ts";
import { onTimeRatioOf } from "#src/analysis/risks/exceeded-limit.ts";
import { isSinglePoint, listedRisks, membersOf } from "#src/analysis/risks/listed-risks.ts";
import { confirmedRisks, openHints, openRisks, significantRisks } from "#src/analysis/risks/open-risks.ts";
import { outageOf } from "#src/analysis/risks/risk-failure.ts";
import { describeEffect } from "#src/analysis/what-if/format-effect.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyPhrase, journeyWithVerb, nodeName } from "#src/core/design/names.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { isBacklogged, isDown } from "#src/core/engine/model/journey-outcome.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { isOverloadedOrBlocked, withReplicaLoads } from "#src/core/results/loads-report.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { idsOf, joinNonEmpty, keyBy, unique } from "#src/core/util/collections.ts";
import { formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { formatLatencyChange } from "#src/core/util/precision.ts";
import { required } from "#src/core/util/required.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { describeEdits } from "./compare-designs.ts";

/** A design and its full report, including findings, under a what-if scenario. */
export interface EvaluatedState {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly whatIfEffects: readonly ScenarioEffect[];
}

export interface FindingChange {
  readonly risk: Risk;
  /** The version of the design that has the risk. */
  readonly design: Design;
  /** Sentences that name the edits that caused the change and the metric that moved. */
  readonly reason: string;
}

/** The top-ranked findings that appeared or disappeared between two analyses. Each list is in display order. */
export interface FindingDiff {
  readonly came: readonly FindingChange[];
  readonly went: readonly FindingChange[];
  /**
   * Findings that disappeared only because the failure they predict, or a worse one, has occurred. They aren't
   * resolved.
   */
  readonly masked: readonly Risk[];
  /** Counts entries of the risk list, in which similar risks are merged. */
  readonly unchangedCount: number;
}

/** An edit or what-if effect, as a sentence without a period. `at` is null if it affects the whole design. */
interface Cause {
  readonly text: string;
  readonly at: readonly string[] | null;
}

/** Compares the findings of two analyses. Returns null if either is unsolved and so has no findings. */
export function diffFindings(before: EvaluatedState, after: EvaluatedState, catalog: Catalog): FindingDiff | null {
  if (before.report.isUnsolved === true || after.report.isUnsolved === true) return null;
  // In a what-if scenario, ignore most risks that the metrics don't confirm, because those risks assume a healthy
  // design.
  const hasWhatIf = before.whatIfEffects.length + after.whatIfEffects.length > 0;
  const reported = hasWhatIf ? risksOfScenario : risksOfDesign;
  const [previous, current] = [reported(before.report.risks), reported(after.report.risks)];
  // A risk isn't resolved just because its severity drops. For example, a scenario that blocks requests reduces the
  // impact of other single points of failure.
  const remaining = hasWhatIf
    ? openRisks(after.report.risks).filter((risk) => !risk.waitsForReview || usesWholeBudget(risk))
    : current;
  const [added, resolved] = [
    risksNotIn(previous, current).filter((risk) => !isListedIn(before, risk)),
    risksNotIn(remaining, previous).filter((risk) => !isListedIn(after, risk) && !outlivesSwap(risk, before, after)),
  ];
  const remainderOf = (risk: Risk) =>
    openRisks(after.report.risks).find((other) => risksMissingFrom([risk], [other]).length === 0);
  const changed = new Set([...added, ...resolved.map(remainderOf)]);
  const unchangedCount = listedRisks(after.report.risks).filter(
    (entry) =>
      !membersOf(entry).some((risk) => changed.has(risk)) && membersOf(entry).some((risk) => existsIn(before, risk)),
  ).length;
  if (added.length + resolved.length === 0) return { came: [], went: [], masked: [], unchangedCount };
  const causes = findCauses(before, after, catalog);
  const reasonOf = (risk: Risk): string => explainChange(risk, causes, before, after);
  const failingBefore = findFailingNodes(before);
  const failingAfter = new Set([...findFailingNodes(after), ...findCutOffNodes(before, after)]);
  const isMasked = ({ nodes }: Risk) => nodes.some((id) => failingAfter.has(id) && !failingBefore.has(id));
  const accepted = after.report.risks.filter(({ acknowledged }) => acknowledged !== undefined);
  const explainResolution = (risk: Risk): string => {
    if (risksMissingFrom(accepted, [risk]).length === 0) return "The risk is accepted.";
    const reason = reasonOf(risk);
    const remainder = remainderOf(risk);
    return remainder ? `${reason} Remaining ${remainder.severity} risk: ${remainder.title}.` : reason;
  };
  return {
    came: added.map((risk) => ({ risk, design: after.design, reason: reasonOf(risk) })),
    went: resolved
      .filter((risk) => !isMasked(risk))
      .map((risk) => ({ risk, design: before.design, reason: explainResolution(risk) })),
    masked: resolved.filter(isMasked),
    unchangedCount,
  };
}

function outlivesSwap(risk: Risk, before: EvaluatedState, after: EvaluatedState): boolean {
  return stillRepeats(risk, before, after) || isStillShared(risk, before.design, after.design);
}

/** This rule checks only some types of store, but a store of another type is shared as long as its callers stay. */
function isStillShared({ rule, at: [id = ""] }: Risk, before: Design, after: Design): boolean {
  if (rule !== "structure.shared-database" || before.nodes.get(id)?.kind === after.nodes.get(id)?.kind) return false;
  return [...before.edges.values()].every((edge) => edge.target !== id || after.edges.get(edge.id)?.target === id);
}

/** These rules assume that only a SQL write is unsafe to repeat, but the same write repeats in any type of store. */
function stillRepeats({ rule, edges }: Risk, { design: before }: EvaluatedState, { design }: EvaluatedState): boolean {
  return (
    ["structure.repeated-side-effect", "structure.retried-write"].includes(rule) &&
    edges.every((id) => sameJson(before.edges.get(id)?.settings, design.edges.get(id)?.settings)) &&
    [...design.nodes.values()].some(
      ({ id, kind }) => transactionalKinds.has(before.nodes.get(id)?.kind ?? "") && !transactionalKinds.has(kind),
    )
  );
}

/** A single point of failure is new or resolved even if its rule reports a lesser risk on the other side. */
function risksNotIn(known: readonly Risk[], risks: readonly Risk[]): readonly Risk[] {
  const singlePoints = risksMissingFrom(known.filter(isSinglePoint), risks.filter(isSinglePoint));
  return openRisks(unique([...risksMissingFrom(known, risks), ...singlePoints]));
}

const existsIn = (state: EvaluatedState, risk: Risk): boolean =>
  risksMissingFrom(state.report.risks, [risk]).length === 0 || isListedIn(state, risk);

/** Leaves out the hygiene that almost every design lacks, which comes and goes with any connection. */
const risksOfDesign = (risks: readonly Risk[]): readonly Risk[] =>
  openRisks(risks).filter(({ severity, topic }) => severity !== "low" || topic === undefined);

/** A risk can move to another rule, or cross the threshold for comparison, while its entry in the risk list stays the same. */
function isListedIn({ report }: EvaluatedState, risk: Risk): boolean {
  if (openRisks(report.risks).some((other) => isRestatedBy(risk, other) || isCoveredBy(risk, other))) return true;
  if (openHints(report.risks).some((hint) => isSameOutage(risk, hint))) return true;
  const alike = openRisks(report.risks).filter(
    ({ severity, waitsForReview }) => severity === risk.severity && waitsForReview === risk.waitsForReview,
  );
  return risksMissingFrom(alike, [risk]).length === 0;
}

/** An outage can move between the risks and the hints only because another one appears or is fixed. */
function isSameOutage(risk: Risk, hint: Risk): boolean {
  const minutes = outageOf(risk)?.downtimeMinutesPerYear;
  if (minutes === undefined || risk.severity === "critical") return false;
  return risk.at[0] === hint.at[0] && minutes === outageOf(hint)?.downtimeMinutesPerYear;
}

/** An empty cache sends its origin the same traffic as a cache that's down. */
function isCoveredBy(risk: Risk, other: Risk): boolean {
  return risk.rule === "structure.cold-origin" && other.rule === "cache.down" && sameJson(risk.nodes, other.nodes);
}

const usesWholeBudget = ({ budgetShare }: Risk): boolean => budgetShare >= 1;

/**
 * Returns the risks to compare under a scenario: those that the metrics confirm, and those that could use the whole
 * error budget.
 */
function risksOfScenario(risks: readonly Risk[]): readonly Risk[] {
  return [
    ...confirmedRisks(risks),
    ...significantRisks(risks).filter((risk) => risk.waitsForReview && usesWholeBudget(risk)),
  ];
}

/** Merges changed findings that describe the same issue. Keeps the worst, and names the others in its title. */
export function mergeDuplicateChanges(changes: readonly FindingChange[]): readonly FindingChange[] {
  const byRisk = keyBy(changes, ({ risk }) => risk);
  return listedRisks([...byRisk.keys()]).map((entry) => {
    const change = required(byRisk.get(membersOf(entry)[0] ?? entry), "changed risk");
    const title = joinNonEmpty([entry.title, formatSimilar(change.design, entry)], ". ");
    return { ...change, risk: { ...entry, title } };
  });
}

/** Returns a summary such as "2 new risks, 1 resolved; 5 unchanged." */
export function summarizeFindingDiff({ came: added, went: resolved, masked, unchangedCount }: FindingDiff): string {
  const changesText =
    added.length > 0
      ? `${formatQuantity(added.length, "new risk")}${resolved.length > 0 ? `, ${resolved.length} resolved` : ""}`
      : resolved.length > 0
        ? `${formatQuantity(resolved.length, "risk")} resolved`
        : "No new or resolved risks";
  const unchangedText = unchangedCount === 0 ? "" : `; ${unchangedCount} unchanged`;
  const maskedText = masked.length === 0 ? "" : ` Current failures mask ${formatQuantity(masked.length, "risk")}.`;
  return `${changesText}${unchangedText}.${maskedText}`;
}

/** Returns the IDs of nodes that a new what-if effect leaves without traffic. If an edit does, nothing has failed. */
function findCutOffNodes(before: EvaluatedState, after: EvaluatedState): readonly string[] {
  const isNew = (effect: ScenarioEffect): boolean => !before.whatIfEffects.some((other) => sameJson(effect, other));
  if (!after.whatIfEffects.some(isNew)) return [];
  const hadTraffic = (id: string): boolean => (itemById(before.report.nodes, id)?.demandPerSecond ?? 0) > 0;
  return idsOf(after.report.nodes.filter(({ id, demandPerSecond }) => demandPerSecond === 0 && hadTraffic(id)));
}

/** Returns the IDs of nodes that are down, flushed, or overloaded, or serve only journeys that always fail. */
function findFailingNodes({ design, report, whatIfEffects }: EvaluatedState): ReadonlySet<string> {
  const disruptions = whatIfEffects.filter(
    ({ type, amount }) => type === "cold" || (type === "down" && amount === undefined),
  );
  const nodesOnWorkingJourneys = new Set(
    report.journeys.flatMap((journey) =>
      isJourneyDown(journey) || journey.offeredPerSecond === 0 ? [] : journeyNodeIds(journey),
    ),
  );
  const nodesOnFailedJourneys = findReachableNodes(design, report.journeys.filter(isJourneyDown));
  return new Set([
    ...disruptions.flatMap((effect) => affectedNodeIds(design, effect)),
    ...idsOf(report.nodes.filter(isOverloadedOrBlocked)),
    ...nodesOnFailedJourneys.filter((id) => !nodesOnWorkingJourneys.has(id)),
  ]);
}

const isJourneyDown = ({ outcome }: JourneyReport): boolean => outcome !== null && isDown(outcome);

const journeyNodeIds = ({ breakdown }: JourneyReport): readonly string[] => breakdown.map(({ node }) => node);

/** Returns the IDs of all nodes that are reachable from these journeys' clients. */
function findReachableNodes(design: Design, journeys: readonly JourneyReport[]): readonly string[] {
  const sources = journeys.flatMap(({ id }) => design.journeys.get(id)?.source ?? []);
  return [...reachableFrom(sources, (id) => edgesFrom(design, id).map(({ target }) => target))];
}

/** Returns the IDs of an effect's target and the nodes inside it. */
function affectedNodeIds(design: Design, { target }: ScenarioEffect): readonly string[] {
  const inside = [...design.nodes.values()].filter((node) => isTargetedBy(design, node, target));
  return [target ?? "", ...idsOf(inside)];
}

function findCauses(before: EvaluatedState, after: EvaluatedState, catalog: Catalog): readonly Cause[] {
  const effects = ({ design, whatIfEffects }: EvaluatedState): readonly Cause[] =>
    whatIfEffects.map((effect) => ({
      text: describeEffect(design, effect),
      at: effect.target === undefined ? null : affectedNodeIds(design, effect),
    }));
  const [earlier, later] = [effects(before), effects(after)];
  const notIn = (others: readonly Cause[]) => (cause: Cause) => !others.some(({ text }) => text === cause.text);
  // The design's name, annotations, saved scenarios, entities, endpoints, and proposals don't affect findings.
  const { name, annotations, entities, endpoints, proposals } = before.design;
  // Even an unchanged scenario is reported if its target was deleted, so neither side gets any.
  const scenarios: Design["scenarios"] = new Map();
  const withSameMetadata = (state: EvaluatedState): EvaluatedState => ({
    ...state,
    design: { ...state.design, name, annotations, scenarios, entities, endpoints, proposals },
  });
  const compared = { before: withSameMetadata(before), after: withSameMetadata(after), catalog };
  // Canvas positions don't affect findings.
  const changes = before.design === after.design ? [] : describeEdits(compared);
  return [
    ...later.filter(notIn(earlier)),
    ...earlier.filter(notIn(later)).map(({ text, at }) => ({ text: `What-if removed: ${text}`, at })),
    ...changes.map(({ changeType, text, elementIds }) => ({
      text: changeType === "changed" ? text : `${changeType === "new" ? "Added" : "Removed"}: ${text}`,
      at: elementIds.length === 0 ? null : elementIds,
    })),
  ];
}

/** A longer list of causes doesn't help the reader. */
const maxCauses = 2;

function explainChange(risk: Risk, causes: readonly Cause[], before: EvaluatedState, after: EvaluatedState): string {
  const nearest = findNearestCauses(risk, causes, [before.design, after.design]);
  const texts = nearest.slice(0, maxCauses).map(({ text }) => text);
  const more = nearest.length > maxCauses ? [`and ${nearest.length - maxCauses} more`] : [];
  return [[...texts, ...more].join("; "), describeMetricChange(risk, before, after)]
    .flatMap((sentence) => (sentence === "" ? [] : `${sentence}.`))
    .join(" ");
}

/**
 * Returns the edits that likely explain a finding: those at its location, or else the nearest by hop count plus the
 * design-wide ones.
 */
function findNearestCauses(
  { at, nodes, edges }: Risk,
  causes: readonly Cause[],
  designs: readonly Design[],
): readonly Cause[] {
  if (causes.length < 2) return causes;
  const links = designs.flatMap((design) => [
    ...[...design.edges.values()].map(({ id, source, target }) => [id, source, target]),
    ...[...design.journeys.values()].map(({ id, source }) => [id, source]),
  ]);
  const designWide = causes.filter((cause) => cause.at === null);
  const reached = new Set([...at, ...nodes.slice(0, 1), ...edges]);
  for (let previousSize = -1; previousSize < reached.size;) {
    const found = causes.filter((cause) => cause.at?.some((id) => reached.has(id)));
    if (found.length > 0) return previousSize < 0 ? found : [...designWide, ...found];
    previousSize = reached.size;
    for (const link of links.filter((ids) => ids.some((id) => reached.has(id)))) for (const id of link) reached.add(id);
  }
  return designWide;
}

/** Returns true if the values differ by more than 10%. */
const differs = (previous: number, current: number): boolean =>
  Math.abs(current - previous) > 0.1 * Math.min(previous, current);

/** Describes how a metric of the finding's journey or node changed. Returns an empty string if none did. */
function describeMetricChange({ at, nodes: [id = ""] }: Risk, before: EvaluatedState, after: EvaluatedState): string {
  const [journeyBefore, journeyAfter] = [before, after].map(({ report }) => itemById(report.journeys, at[0]));
  if (journeyBefore !== undefined && journeyAfter !== undefined) {
    const name = journeyPhrase(after.design, journeyAfter.id);
    const [oldValue, newValue] = [journeyBefore.latencyMs.p99, journeyAfter.latencyMs.p99];
    if (isBacklogged(journeyAfter.outcome))
      return isBacklogged(journeyBefore.outcome)
        ? ""
        : `${journeyWithVerb(after.design, journeyAfter.id, "is", "are")} overloaded`;
    const oldRatio = onTimeRatioOf(journeyBefore);
    const newRatio = onTimeRatioOf(journeyAfter);
    if (!isBacklogged(journeyBefore.outcome) && differs(1 - oldRatio, 1 - newRatio))
      return `The success rate of ${name} changed from ${formatPercent(oldRatio)} to ${formatPercent(newRatio)}`;
    if (oldValue === null || newValue === null || !differs(oldValue, newValue)) return "";
    return `The p99 latency of ${name} changed from ${formatLatencyChange(oldValue, newValue, journeyAfter.targets).join(" to ")}`;
  }
  const [previous, current] = [before, after].map(({ report }) => itemById(withReplicaLoads(report.nodes), id));
  if (previous === undefined || current === undefined) return "";
  const name = nodeName(after.design, id);
  const hasSameCapacity = !differs(previous.capacityPerSecond ?? 0, current.capacityPerSecond ?? 0);
  if (hasSameCapacity && differs(previous.demandPerSecond, current.demandPerSecond))
    return `Traffic to ${name} changed from ${formatRateOf(previous.demandPerSecond)} to ${formatRateOf(current.demandPerSecond)}`;
  const [oldValue, newValue] = [previous.demandUtilization, current.demandUtilization];
  // A utilization change on a nearly idle node doesn't explain a finding.
  if (!differs(oldValue, newValue) || Math.max(oldValue, newValue) < 0.3) return "";
  return `The utilization of ${name} changed from ${formatPercent(oldValue, { digits: 2 })} to ${formatPercent(newValue, { digits: 2 })}`;
}
