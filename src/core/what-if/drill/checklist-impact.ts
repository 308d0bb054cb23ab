import { journeyName, nodeName } from "#src/core/design/names.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { formatShortList, joinWithAnd } from "../format-what-if.ts";
import type { JourneyConsequence } from "../outage-impact-types.ts";
import type { Answers, ChecklistAnswer, NodeOutages } from "./checklist-answer.ts";
import { describeImpact } from "./describe-impact.ts";
import type { OutageFacts } from "./outage-facts.ts";

export function impactAnswers({ whole }: NodeOutages): Answers<"whatBreaks" | "degradedMode" | "usersSee"> {
  return {
    whatBreaks: { state: "known", text: describeImpact(whole) },
    degradedMode: { state: "known", text: degradedMode(whole) },
    usersSee: usersSee(whole),
  };
}

function degradedMode({ consequence, design, report }: OutageFacts): string {
  const { journeys, interruption, fallbacks, backlogs, verdict } = consequence;
  const names = (found: readonly JourneyConsequence[]) =>
    formatShortList(found.map(({ id }) => journeyName(design, id)));
  if (verdict === "fine") return "Yes. Users aren't affected.";
  const lost = journeys.filter((journey) => journey.verdict === "lost");
  if (lost.length > 0) {
    const degraded = journeys.filter((journey) => journey.verdict !== "lost");
    if (lost.length === report.journeys.length) return "No. All requests fail.";
    return `Not for ${names(lost)}. ${degraded.length === 0 ? "The other journeys keep working" : `Service is degraded for ${names(degraded)}`}.`;
  }
  const failing = journeys.reduce((sum, { failedPerSecond }) => sum + failedPerSecond, 0);
  const offered = report.journeys.reduce((sum, { offeredPerSecond }) => sum + offeredPerSecond, 0);
  if (failing > 0) return `Partially. ${formatPercent(1 - failing / offered)} of requests still succeed.`;
  if (interruption !== null) return `Yes, after a ${formatDurationMs(interruption.lastsMs)} failover.`;
  if (fallbacks.length > 0)
    return `Yes. Requests fall back to ${formatShortList(fallbacks.map(({ node }) => nodeName(design, node)))}.`;
  const skipped = consequence.goneWithout.map(({ node }) => nodeName(design, node));
  if (skipped.length > 0) return `Yes. Requests succeed without data from ${formatShortList(skipped)}.`;
  return backlogs.length > 0 ? "Yes. Its work is queued until it recovers." : "Yes, with higher latency.";
}

function usersSee({ consequence, design }: OutageFacts): ChecklistAnswer {
  const affected = consequence.journeys.length > 0 ? consequence.journeys : (consequence.interruption?.journeys ?? []);
  const name = ({ id }: JourneyConsequence) => journeyName(design, id);
  const failing = affected.filter(({ failedPerSecond }) => failedPerSecond > 0).map(name);
  const slow = affected.filter(
    ({ failedPerSecond, missedTargets }) => failedPerSecond === 0 && missedTargets.length > 0,
  );
  const fallbackNames = consequence.fallbacks.map(({ node }) => nodeName(design, node));
  const skipped = consequence.goneWithout.map(({ node }) => nodeName(design, node));
  const symptoms = [
    ...(failing.length === 0 ? [] : [`errors in ${formatShortList(failing)}`]),
    ...(fallbackNames.length === 0 ? [] : [`fallback responses from ${formatShortList(fallbackNames)}`]),
    ...(skipped.length === 0 ? [] : [`responses without data from ${formatShortList(skipped)}`]),
    ...(slow.length === 0 ? [] : [`slow responses in ${formatShortList(slow.map(name))}`]),
  ];
  const text = symptoms.length === 0 ? "No visible impact." : `${joinWithAnd(symptoms)}.`;
  return { state: "known", text: text.charAt(0).toUpperCase() + text.slice(1) };
}
