import { prepareCurveballs } from "../curveballs/prepare-curveballs.ts";
import type { PreparedCurveball } from "../curveballs/throw-curveball.ts";
import { analyzeAgainstSpec } from "../evaluation/conditions.ts";
import type { EvaluationRequest } from "../evaluation/evaluate-design.ts";
import type { Level, Phase, Question } from "../questions/question.ts";
import type { FollowUpQuestion } from "./follow-up-question.ts";
import { connectedJourneys, type Probe, runProbe } from "./probe.ts";
import { componentRemovalProbe } from "./probes/component-removal-probe.ts";
import { hitRatioProbe, lostWritesProbe, readAfterWriteProbe, reshardingProbe } from "./probes/data-probes.ts";
import {
  backlogDrainProbe,
  latencyBreakdownProbe,
  retryAmplificationProbe,
  slowDependencyProbe,
} from "./probes/latency-probes.ts";
import { bottleneckProbe, doubleLoadCostProbe, growthProbe, requestRateProbe } from "./probes/load-probes.ts";
import {
  cacheOutageProbe,
  downtimeProbe,
  incidentWalkthroughProbe,
  instanceFailureProbe,
  zoneOutageProbe,
} from "./probes/outage-probes.ts";

export const probes: readonly Probe[] = [
  growthProbe,
  bottleneckProbe,
  requestRateProbe,
  cacheOutageProbe,
  instanceFailureProbe,
  zoneOutageProbe,
  slowDependencyProbe,
  hitRatioProbe,
  latencyBreakdownProbe,
  readAfterWriteProbe,
  lostWritesProbe,
  backlogDrainProbe,
  retryAmplificationProbe,
  reshardingProbe,
  componentRemovalProbe,
  downtimeProbe,
  doubleLoadCostProbe,
  incidentWalkthroughProbe,
];

/** Wraps the question author's fixed follow-ups, which apply to any design, as a question generator (`Probe`). */
const authoredFollowUpProbe = ({ followUps }: Question): Probe => ({
  id: "follow-up",
  dimension: "reasons",
  from: "junior",
  phase: "deepen",
  generate: () =>
    followUps.map(({ asks, listensFor }, index) => ({
      of: String(index + 1),
      text: asks,
      weight: 0.4,
      answer: { type: "words" },
      worked: `A strong answer: ${listensFor}`,
    })),
});

/** A follow-up question with its minimum seniority level and earliest interview phase. */
export interface EligibleQuestion {
  readonly followUp: FollowUpQuestion;
  readonly from: Level;
  readonly phase: Phase;
}

/** All the follow-up questions and curveballs that apply to a design. */
export interface InterviewPrompts {
  readonly questions: readonly EligibleQuestion[];
  /** The question's curveballs are listed before the generic ones. */
  readonly curveballs: readonly PreparedCurveball[];
}

/** Returns empty lists if no journey is connected yet. */
export function generatePrompts({
  design,
  question,
  spec,
}: Omit<EvaluationRequest, "activeCurveball">): InterviewPrompts {
  const analyzed = analyzeAgainstSpec(design, spec);
  if (analyzed === null || connectedJourneys(analyzed).length === 0) return { questions: [], curveballs: [] };
  return {
    questions: [...probes, authoredFollowUpProbe(question)].flatMap((probe) =>
      runProbe(probe, analyzed).map((followUp) => ({ followUp, from: probe.from, phase: probe.phase })),
    ),
    curveballs: prepareCurveballs(analyzed, question, spec),
  };
}
