import type { Outcome } from "./result-types.ts";

export interface Risk extends Readonly<Record<"title" | "impact" | "detection" | "response" | "prevention", string>> {
  readonly rule: string;
  /** IDs of its subjects. With `rule`, they identify the risk. */
  readonly at: readonly string[];
  readonly severity: "critical" | "high" | "medium" | "low";
  /** The type of problem, such as "overload", "failure", or "timeout". A "note" is a hint. */
  readonly category: string;
  /** The reason that you accepted the risk. Absent if you didn't. */
  readonly acknowledged?: string;
  /** Fraction of the worst journey's error budget that it uses, or of the cost budget for a risk about cost. */
  readonly budgetShare: number;
  /** The default or guess that the risk depends on. It doesn't affect `severity`. */
  readonly assumption?: string;
  readonly nodes: readonly string[];
  readonly edges: readonly string[];
  /** Supporting metrics. Each key ends with its unit. */
  readonly evidence: Readonly<Record<string, number | string | null>>;
  /** A change that was verified by solving the changed design. If the risk remains, `mitigation` says what improves. */
  readonly fix: Readonly<{ title: string; edit: object; mitigation?: string }> | null;
  /** Set if `fix` is null only because the proposed fix wasn't verified. */
  readonly hasUncheckedFix?: true;
  /** Set if the component is a single point of failure. */
  readonly singlePointOfFailure?: OutageImpact;
  /** Set if one failure fails requests only because what remains can't handle this load. */
  readonly outageUnderLoad?: OutageImpact;
  /** Set if equal members of a drawn set each have this risk. Lists show the risks with one `key` as one entry. */
  readonly set?: Readonly<{ key: string; name: string; riskCount: number; text: Readonly<{ title: string }> }>;
}

export interface OutageImpact {
  /** The affected journeys, worst first. `errorRate` is the fraction of requests that fail or are slow. */
  readonly journeys: readonly Readonly<{ id: string; errorRate: number; outcome?: Outcome }>[];
}
