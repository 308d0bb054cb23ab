import { formatDowntime } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import { joinNonEmpty, sumBy } from "#src/core/util/collections.ts";
import { isSinglePoint, type RiskEntry, singlePointName } from "./listed-risks.ts";
import { type MergedRisk, unmerged } from "./merge-sets.ts";
import { outageOf } from "./risk-failure.ts";

/** Members of a set fail at different times, so their downtime adds up. */
export function downtimeMinutesOf(risk: MergedRisk): number {
  if (risk.category === "zone" && !outageOf(risk)) return Number(risk.evidence["downtimeMinutesPerYear"] ?? 0);
  return sumBy(unmerged(risk), (member) => outageOf(member)?.downtimeMinutesPerYear ?? 0);
}

/** Example: "Down 2 h a year". Empty if the risk isn't an outage. */
export function formatRiskDowntime(risk: MergedRisk): string {
  const minutes = downtimeMinutesOf(risk);
  if (minutes === 0) return "";
  const duration = `${formatDowntime(minutes)} a year`;
  if (risk.singlePointOfFailure?.unit === "shard") return `A shard is down ${duration}`;
  if (risk.outageUnderLoad?.overloaded.length) return `Overloaded ${duration}`;
  return risk.merged ? `At least one is down ${duration}` : `Down ${duration}`;
}

/** A longer list of titles would bury the entry's own. */
const maxSimilarTitles = 3;

/** Example: "Also: Chart DB, Auth". Empty if the entry has one problem. */
export function formatSimilar(design: Design, entry: RiskEntry): string {
  const { similar = [] } = entry;
  if (similar.length === 0) return "";
  const risks = [entry, ...similar];
  const bySubject = Map.groupBy(risks, (risk) => subjectName(design, risk));
  // The risks of one component differ in their second one, such as a broker's consumer.
  const nameOf = (risk: MergedRisk): string => {
    const subject = subjectName(design, risk);
    const [, second] = risk.nodes;
    return bySubject.get(subject)?.length === 1 || second === undefined ? subject : nodeName(design, second);
  };
  const byName = Map.groupBy(risks, nameOf);
  const isSameProblem = (risk: MergedRisk): boolean =>
    isSinglePoint(risk)
      ? isSinglePoint(entry)
      : !isSinglePoint(entry) && (risk.topic !== undefined || risk.rule === entry.rule);
  // A title can name a journey or a second component, which a bare name would seem to share.
  const fitsTitle = isSinglePoint(entry)
    ? similar.every((risk) => failsSameJourney(entry, risk))
    : entry.category === "overload";
  const showsTitles = !fitsTitle && similar.length <= maxSimilarTitles;
  const needsTitle = (risk: MergedRisk): boolean =>
    showsTitles || !isSameProblem(risk) || byName.get(nameOf(risk))?.length !== 1;
  const labels = similar.map((risk) => (needsTitle(risk) ? risk.title : nameOf(risk)));
  const heading = fitsTitle || similar.every(needsTitle) ? "Also" : "Similar risks";
  return `${heading}: ${labels.join(similar.some(needsTitle) ? "; " : ", ")}`;
}

/** Whether an outage also fails the entry's worst journey, or neither fails any. */
function failsSameJourney(entry: RiskEntry, risk: MergedRisk): boolean {
  const [worst] = outageOf(entry)?.journeys ?? [];
  const journeys = outageOf(risk)?.journeys ?? [];
  return worst === undefined ? journeys.length === 0 : journeys.some(({ id }) => id === worst.id);
}

function subjectName(design: Design, risk: MergedRisk): string {
  const { at, nodes, merged, category } = risk;
  const [target = ""] = at;
  if (design.journeys.has(target) && (category === "objective" || nodes.length === 0))
    return journeyLabel(design, target);
  if (merged || outageOf(risk) || category === "zone") return singlePointName(design, risk);
  return nodeName(design, nodes[0] ?? target);
}

/** Returns an entry's title, downtime, and similar risks as one line, without a final period. */
export function formatEntryLine(design: Design, entry: RiskEntry): string {
  return joinNonEmpty([entry.title, formatRiskDowntime(entry), formatSimilar(design, entry)], ". ");
}
