import type { Annotation, Design, Journey, Requirements } from "#src/core/design/document.ts";
import { annotationTextHeight } from "#src/core/design/geometry/annotation-text.ts";
import { nextId } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyName } from "#src/core/design/names.ts";
import { minOf } from "#src/core/util/collections.ts";
import { mapJourneys } from "../questions/map-design.ts";
import { hasOwnJourneys, type Topic } from "../questions/question.ts";
import { candidate, type Recording, specOf } from "../recording/recording.ts";
import { pendingRoutes, routeCause, withRoute } from "../recording/replay.ts";
import { eventsOf } from "../round/events.ts";
import type { Round } from "../round/interview-round.ts";
import { isBeforeDesignPhase } from "../round/phases.ts";
import { applyRequirementChanges, currentSpec } from "../round/requirement-changes.ts";
import { entryText } from "../round/step-state.ts";
import { answerForTopic, targetTopics, topicTitles, withheldPlaceholder } from "../round/topics.ts";
import { enteredFeatures, journeysRevealedAtMs, withFeatureJourneys } from "./features.ts";

/**
 * A one-time edit that the interview makes to the design, such as adding a requirement that the interviewer revealed.
 */
export interface Disclosure {
  readonly cause: string;
  readonly label: string;
  readonly apply: (design: Design) => Design;
  /** Set for an edit that refers to connections, so that undo removes it before them. */
  readonly isUndoable?: true;
}

interface Fields {
  readonly journeys?: readonly (keyof Journey)[];
  readonly requirements?: readonly (keyof Requirements)[];
}

const fieldsByTopic: Readonly<Partial<Record<Topic, Fields>>> = {
  latency: { journeys: ["latencyTargets"] },
  availability: {
    journeys: ["availabilityTarget"],
    requirements: ["availabilityTarget", "recoveryTimeObjectiveMs", "recoveryPointObjectiveMs"],
  },
  consistency: { journeys: ["consistency"] },
  keeping: { requirements: ["recordsPerDay", "recordBytes", "retentionDays", "replicationFactor"] },
  money: { requirements: ["monthlyBudget"] },
};

const rateFields = ["ratePerSecond", "users", "thinkTimeMs", "arrivals", "ranges"] as const;
const rates = {
  journeys: rateFields,
  requirements: ["dailyActiveUsers", "requestsPerUserPerDay", "peakFactor", "readsPerWrite"],
} as const satisfies Fields;

/** The entry that's set if the candidate chose to estimate later. */
export const deferredId = "is deferred";

/** The rates would give away deferred estimates, so they're withheld until a metric or a question needs them. */
function areRatesDue(round: Round): boolean {
  if (round.numbers.size > 0) return true;
  if (isBeforeDesignPhase(round.phase)) return false;
  const isDeferred = entryText(round, "numbers", deferredId) !== "" && round.phase === "draw" && !round.isLed;
  return !isDeferred || round.showsMetrics || round.questions.size + round.curveballs.size > 0;
}

/**
 * Returns true if the design has any request rates. With a remote interviewer, disclosed rates arrive after a short
 * delay.
 */
const hasRates = ({ journeys, requirements }: Design): boolean =>
  [...journeys.values()].some((journey) => rates.journeys.some((field) => journey[field] !== undefined)) ||
  rates.requirements.some((field) => requirements[field] !== undefined);

/** Returns the initial design with the rates and SLOs disclosed so far. */
export function disclosedDesign(recording: Recording, round: Round): Design {
  // The candidate's targets are checked against these fields as soon as they're locked.
  const disclosed = [...round.topics.keys(), ...(round.locked.has("ask") ? targetTopics : [])].map(
    (topic) => fieldsByTopic[topic] ?? {},
  );
  if (areRatesDue(round)) disclosed.push(rates);
  const spec = specOf(recording);
  return disclosed.reduce((design, fields) => withSpecFields(design, spec, fields), recording.start);
}

/** Returns the requirements that the interviewer revealed but that aren't in the design yet. */
export function pendingDisclosures(recording: Recording, round: Round): readonly Disclosure[] {
  const spec = currentSpec(specOf(recording), round);
  const answered = [...round.topics.values()].filter(
    ({ topic }) => recording.question.facts[topic]?.says !== withheldPlaceholder,
  );
  const all = answered.map(({ topic, taken }): Disclosure => {
    const answer = answerForTopic(topic, recording.question, spec);
    const isAssumed = answer === null && taken !== undefined;
    const noteText = `${topicTitles[topic]}${isAssumed ? " (my assumption)" : ""}\n${answer ?? taken ?? "This is up to you."}`;
    return {
      cause: `topic:${topic}`,
      label: `Asked about ${topicTitles[topic].toLowerCase()}`,
      apply: (design) => withNote(withSpecFields(design, spec, fieldsByTopic[topic] ?? {}), noteText),
    };
  });
  if (hasOwnJourneys(recording.question)) {
    const apply = (design: Design) => withFeatureJourneys(design, round, enteredFeatures(recording, round));
    if (journeysRevealedAtMs(round) !== null) all.push({ cause: "journeys", label: "Added the journeys", apply });
  } else if (areRatesDue(round) && hasRates(spec)) {
    all.push({
      cause: "rates",
      label: "Added request rates to the journeys",
      apply: (design) => withSpecFields(design, spec, rates),
    });
  }
  for (const { seq, text, taken } of eventsOf(round.inquiries, "assumption")) {
    const apply = (design: Design) => withNote(design, `${text}\nMy assumption: ${taken}`);
    if (taken !== undefined) all.push({ cause: `assumption:${seq}`, label: "Made an assumption", apply });
  }
  for (const { curveball } of round.curveballs.values()) {
    if (curveball.targets === undefined && curveball.requirements === undefined) continue;
    all.push({
      cause: `ball:${curveball.id}`,
      label: curveball.says,
      apply: (design) => applyRequirementChanges(design, curveball),
    });
  }
  for (const { id, by, text, isPrivate } of round.notes) {
    if (by === candidate || isPrivate) continue;
    const write = (design: Design) => withNote(design, text);
    all.push({ cause: `note:${by}:${id}`, label: "The interviewer sent a note", apply: write });
  }
  for (const event of pendingRoutes(recording.events)) {
    const label = `Save the route of ${journeyName(spec, event.journey)}`;
    all.push({ cause: routeCause(event), label, apply: (design) => withRoute(design, event), isUndoable: true });
  }
  const disclosed = new Set(eventsOf(recording.events, "design").map(({ cause }) => cause));
  return all.filter(({ cause }) => !disclosed.has(cause));
}

function withSpecFields(design: Design, spec: Design, { journeys = [], requirements = [] }: Fields): Design {
  return {
    ...mapJourneys(design, (journey) => withFields(journey, spec.journeys.get(journey.id) ?? journey, journeys)),
    requirements: withFields(design.requirements, spec.requirements, requirements),
  };
}

/**
 * If `from` sets any of `fields`, replaces all of them, so that a journey can't end up with both a request rate and a
 * user count.
 */
function withFields<Item extends object>(item: Item, from: Item, fields: readonly (keyof Item)[]): Item {
  if (fields.every((field) => from[field] === undefined)) return item;
  const changed = { ...item };
  for (const field of fields) {
    if (from[field] === undefined) delete changed[field];
    else changed[field] = from[field];
  }
  return changed;
}

const column = { prefix: "told", width: 208, gap: 8, beside: 48 } as const;

/** Adds a note to the bottom of a column on the left of the diagram. */
function withNote(design: Design, text: string): Design {
  const last = [...design.annotations.values()].findLast(
    ({ id, parent, pinnedTo }) => id.startsWith(column.prefix) && (parent ?? pinnedTo) === undefined,
  );
  const positions = [...design.nodes.values()].flatMap(({ parent, position }) =>
    parent === undefined ? (position ?? []) : [],
  );
  const position =
    last?.position === undefined
      ? {
          x: minOf(positions, ({ x }) => x, 0) - column.width - column.beside,
          y: minOf(positions, ({ y }) => y, 0) - 2 * column.beside,
        }
      : { x: last.position.x, y: last.position.y + (last.size?.height ?? 0) + column.gap };
  const note: Annotation = {
    id: nextId(design, column.prefix),
    type: "note",
    colour: "yellow",
    position,
    text: text.slice(0, limits.textFieldLength),
  };
  const size = { width: column.width, height: annotationTextHeight(note, column.width) };
  return { ...design, annotations: new Map([...design.annotations, [note.id, { ...note, size }]]) };
}
