import type { Journey } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { p99SloOf } from "#src/core/design/slo-targets.ts";
import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { hasOwnJourneys } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { type Assessment, assessChecklist } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { hasStep } from "../round/phases.ts";
import { entryText } from "../round/step-state.ts";
import { targetTopics } from "../round/topics.ts";

type Target = (typeof targetTopics)[number];

export const targetId = (journey: string, target: Target): string => `${journey} ${target}`;
export const rationaleId = "rationale";

/** From weakest to strongest. */
export const consistencyLevels = ["eventual", "read-your-writes", "strong"] as const;

export const targetChecklist: readonly string[] = [
  "You gave a reason for your targets, based on what users would notice.",
  "You said which requirement is the hardest to meet.",
  "You said where stale data or a short outage is acceptable.",
];

/** Returns a latency in ms, or an availability as a fraction. */
export function parseTarget(text: string, target: "latency" | "availability"): Result<number, string> {
  const isLatency = target === "latency";
  const parsed = parseAmount(
    text.replace(/^\s*(?:<=?|>=?|[≤≥])/, ""),
    isLatency ? { unit: "ms", min: 0 } : { unit: "%", min: 0, max: 100 },
  );
  if (parsed.kind === "problem") return fail(isLatency ? "Use a time, like 80\u00a0ms." : "Use a value like 99.9%.");
  // The larger reading of "1,000" is the intended latency, and of "0.999" the intended availability.
  const value = parsed.kind === "value" ? parsed.value : Math.max(...parsed.values);
  return succeed(isLatency ? value : value / 100);
}

interface Comparison {
  /** Formatted values. */
  readonly given: string;
  readonly required: string;
  readonly verdict: "agrees" | "weaker" | "stricter";
}

/** A target that's stricter than the requirement by more than this factor calls for a costlier design. */
const maxStrictness = 10;
const roundingTolerance = 1e-6;

/** Compares allowances: the latency or downtime that each target permits. */
function compareAllowances(given: number, required: number): Comparison["verdict"] {
  if (given > required * (1 + roundingTolerance)) return "weaker";
  return given * maxStrictness < required * (1 - roundingTolerance) ? "stricter" : "agrees";
}

/** Returns undefined if the question sets no such target, or null if the candidate's text isn't a value. */
function compareTarget(text: string, target: Target, journey: Journey): Comparison | null | undefined {
  if (target === "consistency") {
    const { consistency: required, operation } = journey;
    const given = consistencyLevels.find((level) => level === text);
    if (required === undefined) return undefined;
    if (given === undefined) return null;
    const gap = consistencyLevels.indexOf(given) - consistencyLevels.indexOf(required);
    // Strong reads rule out caches and replicas. A write goes to the primary anyway.
    return { given, required, verdict: gap < 0 ? "weaker" : gap > 1 && operation !== "write" ? "stricter" : "agrees" };
  }
  const isLatency = target === "latency";
  const required = isLatency ? p99SloOf(journey) : journey.availabilityTarget;
  if (required == null) return undefined;
  const parsed = parseTarget(text, target);
  if (!parsed.ok) return null;
  const format = isLatency ? formatDurationMs : formatPercent;
  const verdict = isLatency
    ? compareAllowances(parsed.value, required)
    : compareAllowances(1 - parsed.value, 1 - required);
  return { given: format(parsed.value), required: format(required), verdict };
}

export function assessTargets(recording: Recording, round: Round): readonly Assessment[] {
  if (!hasStep(recording, "requirements")) return [];
  const shared = { phase: "ask", area: "problem-navigation" } as const;
  const journeys = hasOwnJourneys(recording.question) ? [] : [...specOf(recording).journeys.values()];
  const computed = targetTopics.flatMap((target): readonly Assessment[] => {
    const rows = journeys.flatMap((journey) => {
      const comparison = compareTarget(entryText(round, "ask", targetId(journey.id, target)), target, journey);
      return comparison === undefined ? [] : [{ name: recordName(journey), comparison }];
    });
    if (rows.length === 0) return [];
    const label = target === "latency" ? "p99 latency" : target;
    const problems = rows.flatMap(({ name, comparison }) => {
      if (comparison === null) return [];
      const { given, required, verdict } = comparison;
      if (verdict === "agrees") return [];
      return verdict === "weaker"
        ? [`“${name}” requires ${required}, but you set ${given}.`]
        : [`“${name}” requires only ${required}, and ${given} would cost much more.`];
    });
    const unset = rows.flatMap(({ name, comparison }) => (comparison === null ? `“${name}”` : []));
    const gap = unset.length === 0 ? [] : [`You set no target for ${joinWithAnd(unset)}.`];
    return [
      {
        ...shared,
        id: `targets ${target}`,
        from: "mid",
        title: `Your ${label} targets agree with the facts`,
        source: "computed",
        isMet: problems.length > 0 ? false : unset.length === 0 || null,
        isSkipped: unset.length === rows.length,
        evidence:
          unset.length === rows.length
            ? `You didn't set any ${label} targets.`
            : [...problems, ...gap].join(" ") || "Each one meets its requirement without far exceeding it.",
        advice: round.topics.has(target)
          ? `Set each journey's ${label} target from the interviewer's answer.`
          : `Ask about ${target} before you set its targets.`,
        cause: "targets",
        at: [],
      },
    ];
  });
  return [
    ...computed,
    ...assessChecklist(round, "ask", targetChecklist, {
      ...shared,
      from: "senior",
      cause: "rationale",
      advice: "Say why each requirement matters, and which one drives the design.",
    }),
  ];
}
