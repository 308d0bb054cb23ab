import { ascending, findById } from "#src/core/util/collections.ts";
import { assessApi, assessEntities } from "../data-model/assess-data-model.ts";
import { assessDeepDives } from "../deep-dives/assess-deep-dives.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { assessFollowUps } from "../follow-ups/assess-follow-ups.ts";
import { appliesAtLevel, type Dimension, type Phase, phases } from "../questions/question.ts";
import { candidate, type Recording } from "../recording/recording.ts";
import { eventsOf } from "../round/events.ts";
import { endTimeOf, type Round, roundOf } from "../round/interview-round.ts";
import { minuteOf } from "../round/phases.ts";
import { assessSteps } from "../steps/assess-steps.ts";
import { assessCommunication, assessHintUse } from "./assess-conduct.ts";
import { assessConditions, assessCurveballs } from "./assess-design.ts";
import type { DraftItem, ReviewItem } from "./review-item.ts";

const defaultDimensions: Readonly<Record<Phase, Dimension>> = {
  requirements: "scope",
  ask: "scope",
  numbers: "numbers",
  entities: "data",
  api: "structure",
  draw: "structure",
  deepen: "reasons",
  break: "failure",
  close: "reasons",
};

const kindsByIdPrefix: ReadonlyMap<string, ReviewItem["kind"]> = new Map([
  ["topic", "topic"],
  ["number", "number"],
  ["question", "question"],
  ["ball", "curve ball"],
]);

/** Collects the items of every step, in step order. An interview in progress is assessed up to its last event. */
export function collectItems(recording: Recording, analysis: RecordingAnalysis): readonly ReviewItem[] {
  const round = roundOf(recording.events);
  const deepDives = assessDeepDives(recording, round);
  const curveballs = assessCurveballs(recording, round, analysis.isAttempted);
  const drafts: readonly DraftItem[] = [
    // Whether a question came early can't be decided if no design followed it.
    ...assessSteps(recording, round, analysis.isAttempted).map((item) =>
      item.id.startsWith("topic ") && !analysis.isAttempted ? { ...item, isMet: null } : item,
    ),
    ...assessEntities(recording, round),
    ...assessApi(recording, round),
    ...assessConditions(recording, round, analysis),
    ...deepDives.map((item) => ({ ...findById(curveballs, item.id), ...item })),
    ...assessFollowUps(recording),
    ...curveballs.filter(({ id }) => !deepDives.some((item) => item.id === id)),
    assessHintUse(recording, round, analysis.isAttempted),
    ...assessCommunication(round),
  ];
  const authors = new Map(eventsOf(recording.events, "checked").map(({ item, by }) => [item, by]));
  // A candidate can answer an interviewer aloud, so only a solo interview shows that a step was skipped.
  const countsSkips = analysis.isAttempted && eventsOf(recording.events, "lead").length === 0;
  return drafts
    .map((draft) => (draft.isSkipped && countsSkips ? { ...draft, isMet: false } : draft))
    .map((draft) => ((authors.get(draft.id) ?? candidate) === candidate ? draft : creditInterviewer(draft)))
    .map((draft) => completeItem(draft.isForfeited === true ? forfeit(draft) : draft, recording, round))
    .sort(ascending((item) => phases.indexOf(item.phase)));
}

function creditInterviewer(draft: DraftItem): DraftItem {
  if (draft.source === "computed") return draft;
  const evidence = draft.evidence.replace(/^You answered (?=yes\.|no\.)/, "The interviewer answered ");
  return { ...draft, source: "interviewer", evidence };
}

function forfeit(draft: DraftItem): DraftItem {
  if (draft.isMet !== true || draft.source === "self-assessed") return draft;
  return {
    ...draft,
    isMet: false,
    evidence: `${draft.evidence} This doesn't count, because you had seen the solution.`,
    advice: "Solve this again without looking at the solution.",
  };
}

function completeItem(draft: DraftItem, { level, events }: Recording, round: Round): ReviewItem {
  const observedAtMs = draft.atMs ?? round.locked.get(draft.phase);
  const isBeyond = !appliesAtLevel(draft.from, level);
  return {
    kind: kindsByIdPrefix.get(draft.id.split(" ", 1)[0] ?? "") ?? "step",
    dimension: defaultDimensions[draft.phase],
    supposed: [],
    isHelped: round.hints.some(({ item }) => item === draft.id || draft.id.startsWith(`${item}#`)),
    standing: isBeyond ? "beyond" : draft.from === "staff" ? "highest" : "wanted",
    ...draft,
    atMs: observedAtMs ?? endTimeOf(events),
    when: draft.when ?? (observedAtMs === undefined ? "" : `minute ${minuteOf(observedAtMs)}`),
  };
}
