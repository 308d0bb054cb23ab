import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { prepareCurveballs } from "../curveballs/prepare-curveballs.ts";
import type { PreparedCurveball } from "../curveballs/throw-curveball.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, connectedJourneys } from "../evaluation/analyzed-design.ts";
import type { EvaluationRequest } from "../evaluation/evaluate-design.ts";
import { quoteJourney } from "../evaluation/node-queries.ts";

/** The curveballs that apply to a design. */
export interface InterviewPrompts {
  /** The question's curveballs are listed before the generic ones. */
  readonly curveballs: readonly PreparedCurveball[];
  /** The step to take before the interviewer can ask about the diagram. */
  readonly blocker?: string;
}

type PromptRequest = Omit<EvaluationRequest, "activeCurveball">;

/** Generates nothing from a design that has an error, or that still has a route to confirm. */
export function generatePrompts(request: PromptRequest): InterviewPrompts {
  const analyzed = analyzeConfirmed(request);
  if (!analyzed.ok) return { curveballs: [], blocker: analyzed.problem };
  return { curveballs: prepareCurveballs(analyzed.value, request) };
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
