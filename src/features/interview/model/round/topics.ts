import type { Design, Journey } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { formatDurationMs, formatMoney, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { hasOwnJourneys, type Question, type Topic } from "../questions/question.ts";

export const topicTitles: Readonly<Record<Topic, string>> = {
  users: "Users",
  load: "Load",
  latency: "Latency",
  availability: "Availability",
  consistency: "Consistency",
  keeping: "Retention",
  places: "Geography",
  security: "Security",
  money: "Budget",
  limits: "Dependency limits",
  events: "Events",
  scope: "Scope",
};

/** A typical question for each topic. The candidate compares it with their own to confirm a match. */
export const topicQuestions: Readonly<Record<Topic, string>> = {
  users: "How many users are there?",
  load: "How much traffic is there at peak?",
  latency: "How fast must it respond?",
  availability: "How much downtime is acceptable?",
  consistency: "Can data be stale, lost, or out of order?",
  keeping: "How much data is stored, and for how long?",
  places: "Where are the users?",
  security: "What are the security requirements?",
  money: "What's the budget?",
  limits: "What constraints and dependencies are there?",
  events: "Are there any spikes or incidents?",
  scope: "What's in and out of scope?",
};

/** The topics that have a target for each journey. */
export const targetTopics = ["latency", "availability", "consistency"] as const satisfies readonly Topic[];

/** The placeholder for an answer that a remote interviewer hasn't sent yet. */
export const withheldPlaceholder = "The answer is on its way from your interviewer.";

/**
 * Returns the answer to a clarifying question, or null if the candidate must make an assumption. SLOs that the design
 * is evaluated against are always disclosed, even if the question has no text for them.
 */
export function answerForTopic(topic: Topic, question: Question, spec: Design): string | null {
  return question.facts[topic]?.says ?? (hasOwnJourneys(question) ? null : describeTargets(topic, spec) || null);
}

function describeTargets(topic: Topic, spec: Design): string {
  const { peakFactor, monthlyBudget } = spec.requirements;
  switch (topic) {
    case "latency":
      return byJourney(spec, ({ latencyTargets = [] }) =>
        latencyTargets.map(({ percentile, ms }) => `p${percentile} within ${formatDurationMs(ms)}`).join(", "),
      );
    case "availability":
      return byJourney(spec, (journey) => {
        const target = availabilityTargetOf(spec, journey);
        return target === undefined ? "" : `${formatPercent(target)} availability`;
      });
    case "consistency":
      return byJourney(spec, ({ consistency }) => (consistency === undefined ? "" : `${consistency} consistency`));
    case "load":
      return peakFactor === undefined
        ? ""
        : `Peak load is ${formatNumber(peakFactor)}× the average. Derive the rest from the number of users.`;
    case "money":
      return monthlyBudget === undefined ? "" : `${formatMoney(monthlyBudget)}/month.`;
    default:
      return "";
  }
}

function byJourney(spec: Design, describe: (journey: Journey) => string): string {
  return [...spec.journeys.values()]
    .flatMap((journey) => (describe(journey) === "" ? [] : `${journeyLabel(spec, journey.id)}: ${describe(journey)}.`))
    .join(" ");
}
