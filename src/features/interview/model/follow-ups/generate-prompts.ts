import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { prepareCurveballs } from "../curveballs/prepare-curveballs.ts";
import type { PreparedCurveball } from "../curveballs/throw-curveball.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, connectedJourneys } from "../evaluation/analyzed-design.ts";
import type { EvaluationRequest } from "../evaluation/evaluate-design.ts";
import { evaluateTest } from "../evaluation/evaluate-test.ts";
import { quoteJourney } from "../evaluation/node-queries.ts";
import type { Level, Question } from "../questions/question.ts";
import { type FollowUpQuestion, preparedProbeId } from "../round/follow-up-question.ts";
import { type Probe, runProbe } from "./probe.ts";
import { hitRatioProbe, lostWritesProbe, readAfterWriteProbe, reshardingProbe } from "./probes/data-probes.ts";
import { downtimeProbe } from "./probes/downtime-probe.ts";
import { instanceCountProbe } from "./probes/instance-count-probe.ts";
import { backlogDrainProbe, latencyBreakdownProbe, retryAmplificationProbe } from "./probes/latency-probes.ts";
import { bottleneckProbe, doubleLoadCostProbe, requestRateProbe } from "./probes/load-probes.ts";

export const probes: readonly Probe[] = [
  instanceCountProbe,
  bottleneckProbe,
  requestRateProbe,
  hitRatioProbe,
  latencyBreakdownProbe,
  readAfterWriteProbe,
  lostWritesProbe,
  backlogDrainProbe,
  retryAmplificationProbe,
  reshardingProbe,
  downtimeProbe,
  doubleLoadCostProbe,
];

/** A follow-up question with its minimum seniority level. */
interface EligibleQuestion {
  readonly followUp: FollowUpQuestion;
  readonly from: Level;
}

/** All the follow-up questions and curveballs that apply to a design. */
export interface InterviewPrompts {
  readonly questions: readonly EligibleQuestion[];
  /** The question's curveballs are listed before the generic ones. */
  readonly curveballs: readonly PreparedCurveball[];
  /** The step to take before questions and curveballs can be generated. If it's set, only prepared questions are listed. */
  readonly blocker?: string;
  /** The reaction to a repair question's fix. It doesn't name what's missing, because that's a hint. */
  readonly opening?: string;
}

const preparedQuestions = ({ followUps }: Question): readonly EligibleQuestion[] =>
  followUps.map(({ asks, listensFor }, index) => ({
    from: "junior",
    followUp: {
      id: `${preparedProbeId} ${index + 1}`,
      dimension: "reasons",
      text: asks,
      weight: 0.4,
      answer: { type: "words" },
      worked: `A strong answer: ${listensFor}`,
      about: [],
      shows: [],
      supposed: [],
    },
  }));

type PromptRequest = Omit<EvaluationRequest, "activeCurveball">;

/** Generates nothing from a design that has an error, or that still has a route to confirm. */
export function generatePrompts(request: PromptRequest): InterviewPrompts {
  const { question } = request;
  const prepared = preparedQuestions(question);
  const analyzed = analyzeConfirmed(request);
  if (!analyzed.ok) return { questions: prepared, curveballs: [], blocker: analyzed.problem };
  const generated = probes
    .filter(({ needsSizes }) => analyzed.value.sketch === null || needsSizes !== true)
    .flatMap((probe) => runProbe(probe, analyzed.value).map((followUp) => ({ followUp, from: probe.from })));
  return {
    questions: [...generated, ...prepared],
    curveballs: prepareCurveballs(analyzed.value, question),
    ...(question.kind === "repair" && {
      opening: question.expects.every(({ test }) => evaluateTest(test, analyzed.value).holds)
        ? "Your change fixes the incident. If a new failure needs more components or capacity, you can add them."
        : "That doesn't fix the incident within its constraints yet. You can keep editing.",
    }),
  };
}

function analyzeConfirmed(request: PromptRequest): Result<AnalyzedDesign, string> {
  const { design, spec, confirmations } = request;
  const routing = traceRouting(design, catalog);
  if (!routing.ok) return fail(`Fix the error in the diagram first. ${routing.problem[0]?.message ?? ""}`);
  const unconfirmed = [...spec.journeys.keys()].filter((id) => confirmations?.journeys.includes(id) === false);
  if (unconfirmed.length > 0) {
    const names = joinWithAnd(unconfirmed.map((id) => quoteJourney(design, id)));
    return fail(`Confirm the ${unconfirmed.length === 1 ? "route" : "routes"} of ${names} first.`);
  }
  const analyzed = analyzeRequest(request);
  if (analyzed === null) return fail("The design can't be analyzed in its current state.");
  if (connectedJourneys(analyzed).length === 0) return fail("Connect a client to a service first.");
  return succeed(analyzed);
}
