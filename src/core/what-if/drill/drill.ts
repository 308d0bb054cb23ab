import type { Design } from "#src/core/design/document.ts";
import type { FailureAnswers, FailureExtent, FailureStep } from "#src/core/design/failure-answers.ts";
import { formatOutageName, sentenceCase } from "../format-what-if.ts";
import { isNodeOutage } from "../outage.ts";
import type { Consequence } from "../outage-impact-types.ts";
import { describeDetection } from "./describe-detection.ts";
import { describeFailure } from "./describe-failure.ts";
import { describeImpact } from "./describe-impact.ts";
import { describePrevention } from "./describe-prevention.ts";
import { describeRecovery } from "./describe-recovery.ts";
import { describeResponse } from "./describe-response.ts";
import { type DrillContext, extentOf, outageFacts } from "./outage-facts.ts";

/** A six-step incident walkthrough for one outage, computed from the design's metrics. */
export interface Drill {
  readonly node: string;
  readonly extent: FailureExtent;
  /** The name of what fails, such as "Orders" or "1 instance of Orders." */
  readonly title: string;
  readonly consequence: Consequence;
  /** Each answer has one to four sentences. */
  readonly answers: Readonly<Record<FailureStep, string>>;
}

/** The heading and question for each drill step. */
export const stepTitles: Readonly<Record<FailureStep, { readonly title: string; readonly question: string }>> = {
  acknowledge: { title: "Acknowledge", question: "What exactly fails, and how often?" },
  detect: { title: "Detect", question: "How is it detected, and how quickly?" },
  impact: { title: "Impact", question: "What breaks, and who is affected?" },
  respond: { title: "Respond", question: "What happens automatically, and what needs manual action?" },
  recover: { title: "Recover", question: "How long does recovery take, and what is lost?" },
  prevent: { title: "Prevent", question: "What would make it less likely or less severe?" },
};

export function userDrillAnswers(design: Design, { loss: outage }: Consequence): NonNullable<FailureAnswers["whole"]> {
  if (!isNodeOutage(outage)) return {};
  return design.nodes.get(outage.target)?.failureAnswers?.[extentOf(outage)] ?? {};
}

/** Returns null for connections and scenarios, which have no drill. */
export function buildDrill(context: DrillContext, consequence: Consequence): Drill | null {
  const facts = outageFacts(context, consequence);
  if (facts === null) return null;
  const answers = {
    acknowledge: describeFailure(facts),
    detect: describeDetection(facts),
    impact: describeImpact(facts),
    respond: describeResponse(facts),
    recover: describeRecovery(facts),
    prevent: describePrevention(facts),
  };
  return {
    node: facts.node.id,
    extent: facts.extent,
    title: sentenceCase(formatOutageName(context.design, consequence.loss)),
    consequence,
    answers,
  };
}
