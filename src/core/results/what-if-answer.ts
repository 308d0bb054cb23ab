import type { DesignQuestion } from "#src/core/design/design-question.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { OutcomeChange } from "#src/core/engine/model/journey-outcome.ts";
import type { Fix } from "./finding.ts";

/** A spike has only traffic effects. A failure has any others, and can include traffic. */
export type WhatIfQuestion =
  { readonly type: "spike" | "failure"; readonly effects: readonly ScenarioEffect[] } | DesignQuestion;

/** The answer that every view shows. */
export interface WhatIfAnswer {
  readonly question: WhatIfQuestion;
  readonly outcome: "good" | "warning" | "bad";
  /** With a space between them, the result and its reason form the lead. The reason can be empty. */
  readonly result: string;
  readonly reason: string;
  /** Set if the answer assumes more capacity than the design has. The `now` cells assume it too. */
  readonly premise?: string;
  readonly rows: readonly AnswerRow[];
  readonly marks: readonly AnswerMark[];
  /** Each was verified by solving the question again. They can be applied in any order. */
  readonly fixes: readonly AnswerFix[];
  readonly lists: readonly AnswerList[];
  /** Assumptions and remaining limits. */
  readonly notes: readonly string[];
  /** For a spike or a failure: the impact without and with all fixes. */
  readonly impact?: TimedImpact;
  readonly impactWithFixes?: TimedImpact;
  readonly combinations?: FailureCombinations;
}

/** Returns the heading of the `whatIf` cells. For growth, they keep today's counts. */
export const whatIfHeading = ({ type }: Pick<WhatIfQuestion, "type">): string =>
  type === "growth" ? "Without scaling" : "What if";

export interface AnswerRow {
  readonly label: string;
  /** The journey or component that the row describes. */
  readonly subject?: string;
  readonly now: AnswerCell;
  readonly whatIf: AnswerCell;
  readonly withFixes?: AnswerCell;
}

export interface AnswerCell {
  readonly text: string;
  readonly change?: "better" | "worse";
}

/** A component's state in the answer. One without a role only has a different utilization. */
export interface AnswerMark {
  readonly node: string;
  readonly role: "cause" | "affected" | "changed" | null;
  /** For example, "48% busy", "79% fail", or "Down". */
  readonly label: string;
  /** Set if the component is down, or only waits for a dependency. */
  readonly state?: "down" | "blocked" | undefined;
  readonly utilization: number | null;
  /** Set if `utilization` counts only the traffic that reaches the component, as in a spike or a failure. */
  readonly isFlow?: true;
  /** The instance count that `utilization` is for, if the component scales out. */
  readonly scaledTo?: number;
  /** The rate of a client or a component without a limit, if the scenario changes it. */
  readonly ratePerSecond?: number;
}

export interface AnswerFix extends Fix {
  readonly node: string | null;
  /** Its cost or trade-off. */
  readonly detail: string;
}

/** Supporting facts, such as lost guarantees or pairs of failures. An item can lead to another question. */
export interface AnswerList {
  readonly title: string;
  readonly items: readonly { readonly text: string; readonly question?: WhatIfQuestion }[];
}

/**
 * The totals of a spike or a failure, from its start until the design recovers. `before` is normal operation, and `after`
 * is the mean over the period of `requests`.
 */
export interface TimedImpact extends OutcomeChange {
  /** Set for an outage of an overloaded design. All values then assume that the overload is fixed. */
  readonly isRelieved?: true;
  /** From the start of the first effect to the end of the last. */
  readonly durationMs: number;
  /** The requests sent in `durationMs`, and afterward while more than 1% fail. */
  readonly requests: number;
  /** Errors and timeouts beyond the normal error rate, including those during recovery. */
  readonly failedRequests: number;
  /** Requests that succeed after waiting in a backlog, including those during recovery. */
  readonly slowRequests: number;
  /** The most messages and requests that are queued at one time. A topic counts its largest lag. */
  readonly peakBacklog: number;
  /** From the end of the last effect until every backlog is gone. Null if the design doesn't recover by itself. */
  readonly recoveryMs: number | null;
  /** In US dollars, compared with normal traffic for the same time. */
  readonly extraCost: number;
  /** Messages that expire, don't fit in a queue, or fail their only attempt, and async calls that fail. */
  readonly lostMessages: number;
  /** Messages that run out of delivery attempts. */
  readonly deadLetters: number;
  /** Components so busy that random timeouts can open a circuit breaker. The totals ignore that, so simulate it. */
  readonly mayCollapse: readonly string[];
  readonly journeys: readonly TimedJourney[];
  /** Largest first. `node` has to process it, and `broker` is set for messages. */
  readonly backlogs: readonly {
    readonly node: string;
    readonly broker?: string;
    readonly peak: number;
    /** The backlog when the effects end, if it lasts that long. It can be below an earlier peak. */
    readonly atEnd: number;
    readonly recoveryMs: number | null;
  }[];
  /** The components that add instances. `isAssumed` means that the count is auto-sized, with no autoscaling policy. */
  readonly scaled: readonly {
    readonly node: string;
    readonly from: number;
    readonly to: number;
    readonly afterMs: number;
    readonly isAssumed: boolean;
  }[];
  /** Times are from the start of the first effect. `failedPerSecond` excludes the normal error rate. */
  readonly timeline: readonly Readonly<Record<"atMs" | "backlog" | "failedPerSecond" | "allFailedPerSecond", number>>[];
}

export interface TimedJourney extends OutcomeChange {
  readonly id: string;
  readonly requests: number;
  readonly failedRequests: number;
  readonly slowRequests: number;
  /** `isDown` is the state after any failover. The p99 is null if requests time out, or the journey is down. */
  readonly isDown: boolean;
  readonly p99Ms: number | null;
}

/** The result of the search for pairs of failures. `tried`, `ruledOut`, and `untried` add up to all pairs. */
export interface FailureCombinations {
  /** Pairs that fail requests or miss a latency SLO, although neither failure does alone. Most likely first. */
  readonly pairs: readonly HarmfulFailure[];
  /** Failures that do so alone. Most likely first. */
  readonly singles: readonly HarmfulFailure[];
  readonly tried: number;
  /** Pairs with a failure in `singles`, or whose failures can't affect each other. */
  readonly ruledOut: number;
  readonly untried: number;
  /** True if the work limit skipped pairs that could belong in `pairs`. */
  readonly isPartial: boolean;
}

/** One failure, or two that overlap, and the impact after any failover. */
export interface HarmfulFailure extends OutcomeChange {
  /** Each `forMs` is the mean time until the first repair. */
  readonly effects: readonly ScenarioEffect[];
  readonly timesPerYear: number;
  /** Most failed requests first. Empty if the harm is that the design never recovers from a failover. */
  readonly journeys: readonly (OutcomeChange & { readonly id: string })[];
  readonly overloaded: readonly string[];
}
