import { journeyName, nodeName, recordName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { writeSlos } from "#src/io/text-syntax/write-amounts.ts";
import { hasOwnJourneys, type Phase } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { estimateUnitFormats } from "../round/estimates.ts";
import { eventsOf } from "../round/events.ts";
import type { Round } from "../round/interview-round.ts";
import { closingQuestions } from "../round/phases.ts";
import { entryText } from "../round/step-state.ts";
import { targetTopics, topicTitles } from "../round/topics.ts";
import { decisionId } from "./assess-estimates.ts";
import { enteredFeatures, nonGoalsId } from "./features.ts";
import { parseTarget, rationaleId, targetId } from "./targets.ts";
import { bottleneckId, wrapUpFields } from "./wrap-up.ts";

export interface StepAnswer {
  readonly label: string;
  readonly text: string;
}

/** Returns what the candidate entered for the requirements, the estimates, or the wrap-up. Omits empty fields. */
export function stepAnswers(recording: Recording, round: Round, phase: Phase): readonly StepAnswer[] {
  return listFields(recording, round, phase).filter(({ text }) => text !== "");
}

function listFields(recording: Recording, round: Round, phase: Phase): readonly StepAnswer[] {
  const { start, question } = recording;
  const typed = (id: string) => entryText(round, phase, id).trim();
  const ownJourneys = hasOwnJourneys(question) ? [...lastDesign(recording).journeys.values()] : [];
  switch (phase) {
    case "requirements":
      return [
        ...enteredFeatures(recording, round).map(({ text, journey }, index) => ({
          label: `Feature ${index + 1}${start.journeys.has(journey) ? ` (${journeyName(start, journey)})` : ""}`,
          text,
        })),
        ...eventsOf(round.inquiries, "assumption").map(({ text, taken = "" }) => ({
          label: `Assumption for “${text}”`,
          text: taken,
        })),
        ...round.inquiries
          .filter((one) => one.type === "inquiry" || (one.type === "assumption" && !one.taken))
          .map(({ text = "" }, index) => ({ label: `Unanswered question ${index + 1}`, text })),
        { label: "Non-goals", text: typed(nonGoalsId) },
      ];
    case "ask":
      return [
        ...[...round.topics.values()].map(({ topic, text = "" }) => ({
          label: `Question about ${topicTitles[topic].toLowerCase()}`,
          text,
        })),
        ...[...start.journeys.keys()].map((id) => ({
          label: journeyName(start, id),
          text: targetTopics.flatMap((target) => formatTarget(typed(targetId(id, target)), target) || []).join(", "),
        })),
        ...ownJourneys.map((journey) => ({ label: recordName(journey), text: writeSlos(journey).join(", ") })),
        { label: "Rationale", text: typed(rationaleId) },
      ];
    case "numbers":
      return [
        ...question.numbers.map(({ id, asks, unit }) => {
          const value = round.numbers.get(id)?.value ?? null;
          const result = value === null ? "" : estimateUnitFormats[unit].format(value);
          return { label: asks, text: joinNonEmpty([typed(id), result], " = ") };
        }),
        ...ownJourneys.map(({ id, name = id, ratePerSecond: rate }) => ({
          label: name,
          text: rate ? formatRateOf(rate) : "",
        })),
        { label: "What the numbers decide", text: typed(decisionId) },
      ];
    case "close":
      return [
        // These are the questions of a resumed version 1 interview. Its unchanged answers are listed as notes.
        ...[...closingQuestions].map(([id, label]) => ({
          label,
          text: round.notes.some((note) => note.id === id && note.text === typed(id)) ? "" : typed(id),
        })),
        ...wrapUpFields.map(({ id, label }) => ({ label, text: typed(id) })),
        {
          label: "Bottleneck at 10× the load",
          text: typed(bottleneckId) && nodeName(lastDesign(recording), typed(bottleneckId)),
        },
      ];
    default:
      return [];
  }
}

function formatTarget(text: string, target: (typeof targetTopics)[number]): string {
  if (text === "") return "";
  if (target === "consistency") return `${text} consistency`;
  const parsed = parseTarget(text, target);
  if (target === "latency") return `p99 ${parsed.ok ? formatDurationMs(parsed.value) : text}`;
  return `${parsed.ok ? formatPercent(parsed.value) : text} availability`;
}
