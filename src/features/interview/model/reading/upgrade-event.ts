import { type StoredFormat, upgradeChange } from "#src/core/design/file/upgrade-design.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Dimension, type Phase, phases, type Question } from "../questions/question.ts";
import type { InterviewEvent, InterviewEventData } from "../round/events.ts";
import { estimateItem, featureItem, featureJourneyItem } from "../round/messages.ts";
import type { MainPhase } from "../round/phases.ts";
import { deepDiveStep } from "../round/step-state.ts";
import type { StoredEvent } from "./stored-schemas.ts";

type Stored<Type> = Extract<StoredEvent, { readonly type: Type }>;

/** The format of the design edits, and the question's estimates, which label their form fields. */
type EventContext = StoredFormat & Pick<Question, "numbers">;

/**
 * Converts an event by itself, so that two copies of a log still merge. It keeps the author and the sequence number,
 * which rooms and the database use as its key.
 */
export function upgradeEvent(event: StoredEvent, context: EventContext): InterviewEvent {
  const { atMs, by, seq } = event;
  return { atMs, by, seq, ...convert(event, context) };
}

/** Shows nothing. A candidate's sequence numbers can't have a gap, so no event is dropped. */
const silence = { type: "message", text: "" } as const;

/** The wrap-up questions of version 1, whose answers are notes with these IDs. */
const closingQuestions: ReadonlyMap<string, string> = new Map([
  ["closing-decisions", "Which decisions matter most, and why?"],
  ["closing-weak", "What are the design's remaining weaknesses?"],
  ["closing-next", "What would you do next?"],
]);

function convert(event: StoredEvent, context: EventContext): InterviewEventData {
  switch (event.type) {
    case "design":
      return { ...event, change: upgradeChange(event.change, context) };
    case "phase":
      return { type: "phase", phase: mainPhaseOf(event.phase) };
    case "asked": {
      const { explained: _, ...asked } = event.asked;
      return { ...event, asked };
    }
    case "revealed":
      return { type: "put-away", asked: event.asked };
    case "inquiry":
      return { type: "message", text: event.text };
    case "entry":
      return entryToMessage(event, context);
    case "locked":
      return event.step.startsWith(deepDiveStep("")) ? { ...silence, item: event.step } : silence;
    case "deep-dive-started":
      return { type: "message", text: event.prompt, isAutomatic: true, item: deepDiveStep(event.id) };
    case "bottleneck":
      return silence;
    case "note": {
      const label = closingQuestions.get(event.id);
      return label === undefined ? event : { ...event, label };
    }
    case "mark":
      return markToNote(event);
    case "hand-in": {
      const { name, recommendation, isPrivate } = event;
      const text = recommendation || "none";
      return { type: "note", id: "recommendation", label: "Recommendation:", text, name, at: [], isPrivate };
    }
    default:
      return event;
  }
}

function mainPhaseOf(phase: Phase): MainPhase {
  if (phase === "draw") return phase;
  return phases.indexOf(phase) < phases.indexOf("draw") ? "ask" : "deepen";
}

const itemsByFeatureStep: ReadonlyMap<string, string> = new Map([
  ["requirements", featureItem],
  ["requirements:links", featureJourneyItem],
]);

function entryToMessage({ step, id, text }: Stored<"entry">, { numbers }: EventContext): InterviewEventData {
  const label = findById(numbers, id)?.asks ?? capitalize(id.replaceAll("-", " "));
  const featureField = /^feature-\d*$/.test(id) ? itemsByFeatureStep.get(step) : undefined;
  const item = step === "numbers" ? estimateItem(id) : (featureField ?? step);
  return { type: "message", text, item, label };
}

const dimensionTitles: Readonly<Record<Dimension, string>> = {
  scope: "Requirements",
  numbers: "Estimation",
  structure: "Architecture",
  data: "Data",
  scale: "Scalability",
  failure: "Reliability",
  reasons: "Trade-offs",
  communication: "Communication",
};

function markToNote({ dimension, step, words, isPrivate }: Stored<"mark">): InterviewEventData {
  const score = `${dimensionTitles[dimension]}: ${step === null ? "not observed" : `${step} of 4`}.`;
  // An empty text would delete the note, and a longer one could exceed the limit.
  const content = words === "" ? { text: score } : { label: score, text: words };
  return { type: "note", id: `score-${dimension}`, ...content, isScore: true, at: [], isPrivate };
}
