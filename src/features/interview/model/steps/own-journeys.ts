import { applyEach } from "#src/core/design/commands/command-result.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Command, Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { callsFrom, edgesTo } from "#src/core/design/queries.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { defaultWriteFraction, isGeneralTraffic } from "#src/core/inference/rules/read-write-split.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { findById, indexById, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isIn } from "../evaluation/node-queries.ts";
import { defaultClient } from "../questions/prompt-question.ts";
import { eventsOf, type InterviewEvent } from "../round/events.ts";
import type { Round } from "../round/interview-round.ts";
import { listFeatures, quoteNames } from "./features.ts";
import { clearBest } from "./match-journey.ts";
import { countSharedStems, stemsOf } from "./match-topics.ts";
import { readEstimates } from "./read-estimates.ts";
import { listPromptFeatures, readPrompt, readRate, splitPrompt, withoutRate } from "./read-prompt.ts";

/** The peak rate that's suggested if the notes have none, in req/s. */
const suggestedRate = 100;
const maxFeatures = 12;
const readVerb =
  /\b(?:get|view|read|search|find|see|list|browse|track|check|open|watch|look(?:up)?|show|download)(?:e?s)?\b/i;
const generalIds = ["read", "write"];

/** Splits a total rate between features. */
const weightOf = (name: string): number => (readVerb.test(name) ? 1 - defaultWriteFraction : defaultWriteFraction);

export const isGeneral = ({ id }: Journey): boolean => generalIds.includes(id);

/** A name such as "Lift gates" gives no type, so a component without a type or a caller can be a client too. */
export const clientsOf = (design: Design): DesignNode[] =>
  [...design.nodes.values()].filter(
    ({ id, kind }) => kind === "client" || (kind === "undecided" && edgesTo(design, id).length === 0),
  );

const clientOf = ({ nodes }: Design) => [...nodes.values()].find(({ kind }) => kind === "client") ?? defaultClient;

/** Guesses who sends a feature's requests, from the names of each client and its services. Data is shared, so it says little. */
function guessSender(design: Design, { name = "", source }: Journey): string {
  const servicesOf = (id: string) =>
    callsFrom(design, id).flatMap(({ target }) => (isIn(design, target, "router", "server") ? target : []));
  const score = ({ id }: DesignNode): number =>
    countSharedStems(name, nodeNames(design, [...reachableFrom([id], servicesOf)]).join());
  return clearBest(clientsOf(design), score)?.id ?? source;
}

const featureId = (text: string): string => `feature-${checksum(text)}`;
const withoutActor = (text: string): string =>
  text.replace(/^(?:\S+ ){1,2}(?:can|(?:should|must) be able to) |\.$/gi, "");

/** Returns true if two features share at least half of the shorter one's words. */
const overlaps = (one: string, other: string): boolean =>
  2 * countSharedStems(one, other) >= Math.min(stemsOf(one).length, stemsOf(other).length);

/** The notes add to the prompt's features. A note that rewords one replaces it, unless it's a journey already. */
function mergeFeatures(design: Design, listed: readonly string[], prompted: readonly string[]): readonly string[] {
  const originals = listed.map((text) =>
    clearBest(prompted, (other) => (overlaps(text, other) ? countSharedStems(text, other) : 0)),
  );
  const kept = listed.map((text, index) => {
    const original = originals[index];
    const isStored = (feature: string): boolean => design.journeys.has(featureId(feature));
    return original && isStored(original) && !isStored(text) ? original : text;
  });
  return unique([...kept, ...prompted.filter((text) => !originals.includes(text))]);
}

/** Returns a journey for each feature, as it's in the design or else as a guess. Without features, one reads and one writes. */
function featureJourneys(design: Design, round: Round, prompt = ""): readonly Journey[] {
  const clauses = splitPrompt(prompt);
  const listed = listFeatures(design, round).slice(0, maxFeatures).map(withoutActor);
  const features = mergeFeatures(design, listed, listPromptFeatures(clauses).slice(0, maxFeatures).map(withoutActor))
    .slice(0, maxFeatures)
    .map((text) => ({ id: featureId(text), text }));
  const general = generalIds
    .filter((id) => design.journeys.size === 0 || design.journeys.has(id))
    .map((id) => ({ id, text: `${id} data` }));
  const wanted = (features.length > 0 ? features : general).map(({ id, text }) => {
    const ownRate = readRate(text);
    const asks = capitalize((ownRate && withoutRate(text)) || text).slice(0, limits.labelLength);
    return { id, asks, ownRate, unit: "per second" } as const;
  });
  const rates = readEstimates(design, wanted);
  const names = wanted.map(({ asks }) => asks);
  const { facts, totalPerSecond } = readPrompt(clauses, names);
  return wanted.map(({ id, asks: name, ownRate }) => {
    const share = totalPerSecond && (totalPerSecond * weightOf(name)) / sumBy(names, weightOf);
    return (
      [...design.journeys.values()].find((journey) => journey.id === id || journey.name === name) ?? {
        ...facts.get(name),
        id,
        name,
        source: clientOf(design).id,
        operation: readVerb.test(name) ? "read" : "write",
        ratePerSecond: rates.get(id) ?? ownRate ?? facts.get(name)?.ratePerSecond ?? share ?? suggestedRate,
      }
    );
  });
}

/**
 * An answer is a message that starts with the journey's name, so both people see it and the question stays answered.
 * If it names no client, the question returns once the diagram suggests another one.
 */
export function unansweredJourneys(
  design: Design,
  round: Round,
  events: readonly InterviewEvent[],
  prompt = "",
): Journey[] {
  const messages = eventsOf(events, "message");
  return featureJourneys(design, round, prompt).flatMap((journey) => {
    const answer = messages.findLast(({ text }) => text.startsWith(quoteNames([journey])))?.text;
    const source = journey.route ? journey.source : guessSender(design, journey);
    const isOpen = answer === undefined || (source !== journey.source && answer.endsWith("/s."));
    return isOpen ? { ...journey, source } : [];
  });
}

function withJourneys(design: Design, journeys: readonly Journey[]): Design {
  const senders = clientsOf(design)
    .filter(({ id, kind }) => kind !== "client" && journeys.some(({ source }) => source === id))
    .map((node) => ({ ...confirmGuesses(node, ["kind"]), kind: "client" }));
  return inferTraffic({
    ...design,
    nodes: indexById([...design.nodes.values(), clientOf(design), ...senders]),
    journeys: indexById([...design.journeys.values(), ...journeys]),
  });
}

/** Adds the guessed journeys, so that a design can be evaluated before anyone answers. */
export const withFeatureJourneys = (
  design: Design,
  round: Round,
  events: readonly InterviewEvent[],
  prompt = "",
): Design =>
  withJourneys(
    design,
    unansweredJourneys(design, round, events, prompt).filter(({ id }) => !design.journeys.has(id)),
  );

/** Stores an answer. It replaces a rate that was typed for its client, and the features that were reworded or deleted. */
export const setFeatureJourney: Command<{
  readonly journey: Journey;
  readonly round: Round;
  readonly prompt?: string;
}> = (design, { journey, round, prompt }) => {
  const current = featureJourneys(design, round, prompt);
  const outdated = [...design.journeys.values()].filter((other) =>
    other.id.startsWith("feature-") || isGeneral(other)
      ? !findById(current, other.id)
      : other.source === journey.source && isGeneralTraffic(other),
  );
  return applyEach(withJourneys(design, [journey]), outdated, removeJourney);
};
