import { formatQuantity } from "#src/core/util/plurals.ts";
import { isPrediction } from "../curveballs/throw-curveball.ts";
import { deepDiveIdOf } from "../deep-dives/branches.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { assessAnswer, hadInterviewer } from "../follow-ups/assess-follow-ups.ts";
import { isForfeited } from "../hints/hints.ts";
import { appliesAtLevel, type Dimension, type Phase } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { eventsOf } from "../round/events.ts";
import { isGapQuestion } from "../round/follow-up-question.ts";
import { endTimeOf, type Round, roundOf } from "../round/interview-round.ts";
import { isKeyIdeaQuestion } from "../round/key-idea-question.ts";
import { minuteOf } from "../round/phases.ts";
import { assessScope } from "../steps/assess-scope.ts";
import { assessDeepDive } from "./assess-deep-dives.ts";
import { assessConditions } from "./assess-design.ts";
import { assessFailure } from "./assess-failure.ts";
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

/** An interview in progress is assessed up to its last event. */
export function collectItems(recording: Recording, analysis: RecordingAnalysis): readonly ReviewItem[] {
  const round = roundOf(recording.events);
  const followUps = [...round.questions.values()]
    .filter(({ asked }) => !deepDiveIdOf(asked) && !isPrediction(asked) && !isKeyIdeaQuestion(asked))
    // A solo candidate answers a gap on the canvas, so the diagram's checks have the result.
    .filter(({ asked }) => !isGapQuestion(asked) || hadInterviewer(recording));
  const scope = assessScope(recording, round, analysis.isAttempted);
  const drafts: readonly DraftItem[] = [
    // Whether a question came early can't be decided if no design followed it.
    ...scope.map(
      (item): DraftItem => ({
        ...item,
        isMet: analysis.isAttempted || !item.id.startsWith("topic ") ? item.isMet : null,
      }),
    ),
    ...assessConditions(recording, round, analysis),
    ...deepDivesOf(recording.question).map((dive) => assessDeepDive(recording, round, dive)),
    ...followUps.map((question) => assessAnswer(recording, question)),
    ...[...round.curveballs.values()].map((thrown) => assessFailure(recording, round, thrown)),
    assessHintUse(recording, round, analysis.isAttempted),
  ];
  return drafts.map((draft) => completeItem(isForfeited(round, draft.id) ? forfeit(draft) : draft, recording));
}

function assessHintUse({ events }: Recording, { hints }: Round, isAttempted: boolean): DraftItem {
  const sawMetrics = eventsOf(events, "figures").some(({ shown }) => shown);
  return {
    id: "hints",
    kind: "hints",
    standing: "given",
    phase: "deepen",
    dimension: "communication",
    from: "staff",
    title: "You needed no hints or revealed metrics",
    source: "computed",
    isMet: isAttempted ? hints.length === 0 && !sawMetrics : null,
    evidence: `You took ${formatQuantity(hints.length, "hint")}${sawMetrics ? " and revealed the metrics" : ""}.`,
    advice: "",
    at: [],
  };
}

function forfeit(draft: DraftItem): DraftItem {
  if (draft.isMet !== true) return draft;
  return {
    ...draft,
    isMet: false,
    isForfeited: true,
    evidence: "This doesn't count, because a hint gave the solution.",
  };
}

function completeItem(draft: DraftItem, { level, events }: Recording): ReviewItem {
  const isBeyond = !appliesAtLevel(draft.from, level);
  return {
    kind: kindsByIdPrefix.get(draft.id.split(" ", 1)[0] ?? "") ?? "step",
    dimension: defaultDimensions[draft.phase],
    supposed: [],
    standing: isBeyond ? "beyond" : "wanted",
    ...draft,
    atMs: draft.atMs ?? endTimeOf(events),
    when: draft.when ?? (draft.atMs === undefined ? "" : `minute ${minuteOf(draft.atMs)}`),
  };
}
