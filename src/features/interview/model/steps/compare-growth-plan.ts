import { catalog } from "#library/catalog.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import {
  describeScalingPlan,
  describeStep,
  describeStop,
  type StepText,
} from "#src/core/planning/scaling/describe-step.ts";
import { computeScalingPlan } from "#src/core/planning/scaling/plan-scaling.ts";
import type { ScalingPlan } from "#src/core/planning/scaling/scaling-plan.ts";
import type { RemedyType } from "#src/core/remedies/remedy.ts";
import { ascending } from "#src/core/util/collections.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import type { EvaluationRequest } from "../evaluation/evaluate-design.ts";
import { growthFactor } from "../evaluation/overloaded-nodes.ts";
import { findMissingPaths } from "./find-bottleneck.ts";

export interface GrowthAnswer {
  /** The candidate's plan for 10× the load, as they typed it. */
  readonly text: string;
  /** The ID of the node that they named as the bottleneck, or an empty string. */
  readonly bottleneck: string;
}

export interface GrowthComparison {
  readonly summary: string;
  readonly steps: readonly StepText[];
  /** Why the plan ends before 10×, if it does. */
  readonly stop: string | null;
  /** Where the answer agrees with the plan and where it differs. They aren't scored, because they rely on keywords. */
  readonly remarks: readonly { readonly agrees: boolean; readonly text: string }[];
}

const techniques: Partial<Record<RemedyType, { readonly name: string; readonly pattern: RegExp }>> = {
  "larger-machine": {
    name: "a larger machine",
    pattern:
      /\b(vertical|scal(e|ing) up|upsiz|(larger|bigger) (machine|instance|box|server|database|db|primary)|more (v?cpu|cores))/i,
  },
  cache: { name: "a cache", pattern: /\b(cach(e|ing)|redis|memcache)/i },
  cdn: { name: "a CDN", pattern: /\b(cdn|cloudfront|cloudflare|fastly|content delivery)/i },
  "read-replicas": { name: "read replicas", pattern: /\b(replicas?\b|followers?\b)/i },
  shards: { name: "sharding", pattern: /\b((re)?shard|partition)/i },
  pooler: { name: "a connection pooler", pattern: /\b(pool|pgbouncer|rds proxy|proxysql)/i },
  queue: { name: "a queue", pattern: /\b(queu|kafka|sqs|rabbitmq|async)/i },
  batching: { name: "batching", pattern: /\b(batch|bulk)/i },
  redundancy: { name: "redundancy", pattern: /\b(redundan|standby|failover|multi-?az)/i },
};

/** The other types of change that include a technique. */
const alsoUsedBy: Readonly<Record<string, readonly RemedyType[]>> = {
  shards: ["scale-out", "repartition"],
  batching: ["queue"],
};

/** Computes the scaling plan of the candidate's design, with the sizes that the interview assumes. */
export function compareGrowthPlan(request: EvaluationRequest & { readonly answer: GrowthAnswer }): GrowthComparison {
  const noPlan = (summary: string) => ({ summary, steps: [], stop: null, remarks: [] });
  const analyzed = analyzeRequest(request);
  const missing = findMissingPaths(analyzed, request);
  if (analyzed === null || missing !== null) return noPlan(`The plan can't be computed until ${missing}.`);
  const outcome = computeScalingPlan(analyzed.design, catalog, { load: growthFactor });
  if (!outcome.ok) return noPlan(`The plan can't be computed. ${outcome.problem[0]?.message ?? ""}`);
  const plan = outcome.value;
  const stop = describeStop(plan);
  return {
    summary: describeScalingPlan(plan),
    steps: plan.steps.map((step) => describeStep(step, plan)),
    stop: stop && `${stop.title}. ${stop.bottleneck} ${stop.reason}`,
    remarks: compareAnswer(plan, request.answer),
  };
}

export function compareAnswer(plan: ScalingPlan, answer: GrowthAnswer): GrowthComparison["remarks"] {
  return [...compareBottleneck(plan, answer.bottleneck), ...compareTechniques(plan, answer.text)];
}

function compareBottleneck({ steps }: ScalingPlan, named: string): GrowthComparison["remarks"] {
  const first = steps.find(({ change }) => change.moves.some(({ type, node }) => type in techniques || node === named));
  const nodes = first?.change.moves.map(({ node }) => ownerId(node)) ?? [];
  if (first === undefined || nodes[0] === undefined || named === "") return [];
  const agrees = nodes.includes(named);
  const [name, load] = [
    nodeName(first.design, named),
    formatMultiple(first.change.moves[Math.max(0, nodes.indexOf(named))]?.neededAtLoad ?? 1),
  ];
  const text = agrees
    ? `You named ${name}, which the plan also changes first, at ${load}.`
    : `You named ${name}. The plan changes ${nodeName(first.design, nodes[0])} first, at ${load}.`;
  return [{ agrees, text }];
}

function compareTechniques({ steps, stop, load }: ScalingPlan, text: string): GrowthComparison["remarks"] {
  // The candidate may have answered aloud.
  if (text.trim() === "") return [];
  const ruledOut = [...steps.flatMap((step) => step.ruledOut), ...(stop?.ruledOut ?? [])];
  const remarks = Object.entries(techniques).flatMap(([type, { name, pattern }]) => {
    const isMentioned = pattern.test(text);
    const types = [type, ...((isMentioned && alsoUsedBy[type]) || [])];
    const index = steps.findIndex(({ change }) => change.moves.some((move) => types.includes(move.type)));
    if (index >= 0) {
      const verb = isMentioned ? "mention" : "don't mention";
      return [{ index, agrees: isMentioned, text: `You ${verb} ${name}, which the plan uses in step ${index + 1}.` }];
    }
    if (!isMentioned) return [];
    const reason = ruledOut.find((move) => move.type === type)?.reason;
    const unused = `The plan reaches ${formatMultiple(stop?.load ?? load)} without that change.`;
    return [{ index: steps.length, agrees: false, text: `You mention ${name}. ${reason ?? unused}` }];
  });
  return remarks.toSorted(ascending(({ index }) => index)).map(({ index: _index, ...remark }) => remark);
}
