import type { Design, Journey } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Recording } from "../recording/recording.ts";
import type { Check } from "../round/assessment.ts";
import { answersTo, featureItem, featureJourneyItem } from "../round/messages.ts";
import { clearBest, journeyScore } from "./match-journey.ts";
import { noteLines } from "./scope-notes.ts";

const otherSection = /^(?:non.?functional|nfrs?|non.?goals?|out of scope|below the line)[\w ]*:?$/i;
const nonFeature =
  /^(?:[\d<~]|no\b|non\b|not\b|nfr|out of scope|scale|peak)|:$|latency|(?:high\w*|%) availab|^availab|uptime|consisten|scalab|durab|fault.toleran|\b(?:p\d\d|[dm]au|[qr]ps)\b|\d ?ms\b|99\.9/i;

/** Returns the requirements that say what users can do. */
function listFeatures(design: Design): readonly string[] {
  const lines = noteLines(design, "Requirements");
  const end = lines.findIndex((line) => otherSection.test(line));
  return lines.slice(0, end < 0 ? undefined : end).filter((line) => !nonFeature.test(line));
}

/**
 * Half of the journeys is enough, because a short prompt doesn't imply supporting ones, such as a heartbeat. A feature
 * can describe a journey in other words, so the check never fails.
 */
export function checkFeatures({ start, question, events }: Recording, design: Design): Check | null {
  const typed = answersTo(events, featureItem).filter((text) => text !== "");
  const features = [...typed, ...listFeatures(design), ...noteLines(design, "Requirements")];
  const journeys = [...start.journeys.values()];
  if (features.length === 0 || journeys.length === 0) return null;
  const covered = features
    .flatMap((feature) => feature.split(/,| and /))
    .map((text) => clearBest(journeys, (journey) => journeyScore(text, journey, question))?.id)
    .concat(answersTo(events, featureJourneyItem));
  const missed = journeys.filter(({ id }) => !covered.includes(id));
  const advice = "Name the main read and the main write first, because they shape the design.";
  if (missed.length === 0) return { isMet: true, evidence: "Your requirements cover the main features.", advice };
  const names = quoteNames(start, missed);
  const matched = `${journeys.length - missed.length} of the ${journeys.length} main features`;
  return missed.length <= journeys.length / 2
    ? { isMet: true, evidence: `Your requirements match ${matched}, but not ${names}.`, advice }
    : { isMet: null, evidence: `I can't match your requirements to ${names}, so they're not assessed.`, advice };
}

export const quoteNames = (spec: Design, journeys: readonly Journey[]): string =>
  joinWithAnd(journeys.map(({ id }) => journeyPhrase(spec, id)));
