import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { defaultWriteFraction } from "#src/analysis/inference/rules/read-write-split.ts";
import { omit, put, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { promptRule } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyLabel, recordName } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { findById, indexById, keyBy, sumBy } from "#src/core/util/collections.ts";
import { capitalize, formatRateOf } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { defaultClient } from "../questions/prompt-question.ts";
import { ownJourneyId, type Question, type QuestionSpec } from "../questions/question.ts";
import { specToDesign } from "../questions/spec-to-design.ts";
import { listPromptFeatures, readPrompt, splitPrompt } from "./read-prompt.ts";

/** The peak rate that's suggested if the prompt has none, in req/s. */
export const suggestedRate = 100;
const maxFeatures = 12;
const readVerb =
  /\b(?:get|view|read|search|find|see|list|browse|track|check|open|watch|look(?:up)?|show|download)(?:e?s)?\b/i;
const generalJourneys = [
  { id: "read", name: "Read data", sender: undefined },
  { id: "write", name: "Write data", sender: undefined },
];

/** Splits a total rate between features. */
const weightOf = (name: string): number => (readVerb.test(name) ? 1 - defaultWriteFraction : defaultWriteFraction);

interface GuessedJourney {
  readonly journey: Omit<Journey, "source">;
  readonly sender: string | undefined;
}

/** Returns a journey for each feature that the prompt gives a rate for. Without any, one reads and one writes. */
function guessJourneys(prompt: string): readonly GuessedJourney[] {
  const clauses = splitPrompt(prompt);
  const named = listPromptFeatures(clauses).map(({ text, sender }, index) => ({
    id: ownJourneyId(index),
    name: capitalize(text).slice(0, limits.labelLength),
    sender,
  }));
  const distinct = [...keyBy(named, ({ name }) => name).values()].slice(0, maxFeatures);
  const features = distinct.length > 0 ? distinct : generalJourneys;
  const names = features.map(({ name }) => name);
  const { facts, totalPerSecond } = readPrompt(clauses, names);
  return features.map(({ id, name, sender }) => {
    const share = totalPerSecond && (totalPerSecond * weightOf(name)) / sumBy(names, weightOf);
    const rate = facts.get(name)?.ratePerSecond ?? share ?? suggestedRate;
    const operation = readVerb.test(name) ? "read" : "write";
    return { sender, journey: { ...facts.get(name), id, name, operation, ratePerSecond: roundToDigits(rate, 4) } };
  });
}

const clientsOf = ({ nodes }: Design): readonly DesignNode[] =>
  [...nodes.values()].filter(({ kind }) => kind === "client");

const findClient = (design: Design, name = ""): DesignNode | undefined =>
  clientsOf(design).find((client) => recordName(client).toLowerCase() === name.trim().toLowerCase());

/** Gives a design without journeys those of the prompt. They start at the clients that it has. */
export function withPromptJourneys(design: Design, prompt = ""): Design {
  if (design.journeys.size > 0) return design;
  const [first = defaultClient] = clientsOf(design);
  const journeys = guessJourneys(prompt).map(({ journey, sender }) => ({
    ...journey,
    source: (findClient(design, sender) ?? first).id,
  }));
  return inferTraffic({ ...design, nodes: put(design.nodes, first), journeys: indexById(journeys) });
}

/** Starts a journey at the client with this name. A client exists only while it sends something. */
function withSender(design: Design, journey: Omit<Journey, "source">, name: string): Design {
  const others = new Map([...design.journeys].filter(([id]) => id !== journey.id));
  const isSender = ({ id }: DesignNode): boolean => journeysFrom({ ...design, journeys: others }, id).length > 0;
  const rest = { ...design, nodes: indexById([...design.nodes.values()].filter(isSender)) };
  const client = findClient(rest, name) ?? { id: nextId(rest, name), kind: "client", name };
  return { ...rest, nodes: put(rest.nodes, client), journeys: put(design.journeys, { ...journey, source: client.id }) };
}

export const setSender: Command<{ readonly id: string; readonly name: string }> = (design, { id, name }) => {
  const journey = design.journeys.get(id);
  return journey ? succeed(withSender(design, journey, name)) : rejectUnknownId("journeys", id);
};

const specIn = ({ board }: Question): QuestionSpec => ("template" in board ? { nodes: [], journeys: [] } : board);

/** Returns the first rows of the table in which a person sets the traffic of a question that has no journeys. */
export function guessTraffic(question: Question): Design {
  const given = specToDesign(specIn(question), question.title);
  const [first = defaultClient] = clientsOf(given);
  return guessJourneys(question.asks).reduce(
    (design, { journey, sender = recordName(first) }) =>
      withSender(design, { ...journey, guessed: { ratePerSecond: promptRule } }, sender),
    given,
  );
}

/** Makes the table's rows the question's journeys, so that they're disclosed like those of a built-in question. */
export function withTraffic(question: Question, traffic: Design): Question {
  const spec = specIn(question);
  const given = spec.nodes.filter((node) => !sameJson(node, defaultClient));
  const senders = new Map<string, DesignNode>();
  const journeys = [...traffic.journeys.values()].map((journey, index) => {
    const client: DesignNode = traffic.nodes.get(journey.source) ?? defaultClient;
    const sender = given.find((node) => recordName(node) === client.name) ?? omit(client, "position");
    senders.set(sender.id, sender);
    return { ...omit(journey, "guessed"), id: ownJourneyId(index), source: sender.id };
  });
  const nodes = [...given, ...[...senders.values()].filter(({ id }) => !findById(given, id))];
  const rates = [...traffic.journeys.values()].map(
    (journey) => `${journeyLabel(traffic, journey.id)}: ${formatRateOf(journey.ratePerSecond ?? 0)} at peak.`,
  );
  const load = { says: rates.join(" ").slice(0, limits.textFieldLength) };
  return { ...question, board: { ...spec, nodes, journeys }, facts: { load, ...question.facts } };
}
