import type { Outcome, Verdict } from "./result-types.ts";

export interface Consequences {
  readonly format: "plimsoll-what-if";
  readonly version: 1;
  /** Input that the results leave out. If set, `--check` exits with 1. */
  readonly unread?: Verdict["unread"];
  readonly load: number;
  /** IDs of overloaded components. The results assume the same counts, with capacity raised for 70% utilization. */
  readonly relieved?: readonly string[];
  /** The number of low-traffic outages that `first` excludes. */
  readonly leftOut: number;
  /** The number of outages that have no result, because they exceed the compute budget or have no solution. */
  readonly overBudget?: number;
  /** IDs of the single points of failure, including those whose outages are left out. */
  readonly singlePoints: readonly string[];
  /** The entries of `singlePoints` that a provider runs. */
  readonly managedServices: readonly string[];
  /** The entries of `singlePoints` that are equal members of a set, if any. */
  readonly singlePointSets?: readonly (readonly string[])[];
  /** The saved scenarios that have no result because they lack a target. Omitted if there are none. */
  readonly invalidQuestions?: readonly { readonly id: string; readonly message: string }[];
  readonly consequences: readonly {
    /** The type and ID of what fails: an instance, component, zone, connection, or scenario. */
    readonly loss: {
      readonly scope: string;
      readonly target: string;
      /** True for a zone, or for a component's smallest failure: one instance, if it has several. */
      readonly isLeast: boolean;
      /** The outage as the `effects` of a saved scenario. */
      readonly effects: readonly object[];
      /** For a zone that a zone count uses: the instances that each component loses. */
      readonly zoneLosses?: readonly Readonly<{
        node: string;
        failed: number;
        instances: number;
        failoverMs: number | null;
      }>[];
      /** For such a zone: the components that have no zone count, and are assumed to stay up. */
      readonly withoutZones?: readonly string[];
    };
    /** How often the component or zone fails like this. Omitted for a connection or a scenario. */
    readonly outagesPerYear?: number;
    /** `lost`: nearly all of a journey's requests fail or are slow, or the design doesn't recover. */
    readonly verdict: "lost" | "degraded" | "fine";
    /** The journey table's rows that are down, if a journey is only partly down. One service's rows share an entry. */
    readonly downRows?: readonly { readonly name: string; readonly ids: readonly string[] }[];
    /** All requests, without the outage and from any failover until the repair. */
    readonly before: Outcome;
    readonly after: Outcome;
    /** The increase in requests that fail or are slow. */
    readonly failedPerSecond: number;
    /** The same for each affected journey, worst first. */
    readonly journeys: readonly Readonly<{ id: string; offeredPerSecond: number; failedPerSecond: number }>[];
    /** Components that the outage newly saturates. */
    readonly saturated: readonly { readonly node: string; readonly utilization: number }[];
    /** Time to fail over or repair, plus the time to drain the backlog. */
    readonly recoveryMs: number | null;
    /** Whether `recoveryMs` meets the RTO. Null if either is unknown, and false if recovery isn't automatic. */
    readonly meetsRecoveryTime: boolean | null;
    /** The component that is slowest to recover. `lastsMs` is null if retries keep it overloaded indefinitely. */
    readonly aftermath: {
      readonly node: string;
      readonly lastsMs: number | null;
      /** Set if an open circuit breaker or a message backlog delays recovery, rather than queued requests. */
      readonly by?: "breaker" | "messages";
    } | null;
  }[];
}

/** The fields that a what-if scenario adds to `Consequences`. */
export interface Answered {
  readonly answer: Answer;
  /** Set if the scenario changes the traffic. The same as `answer.impact`. */
  readonly spike?: TimedImpact;
}

export interface Answer {
  readonly title: string;
  readonly question: { readonly type: "spike" | "failure" | "swap" | "growth" | "combinations" };
  /** `--check` fails if it's "bad". */
  readonly outcome: "good" | "warning" | "bad";
  /** With a space between them, the result and its reason form one sentence. */
  readonly result: string;
  readonly reason: string;
  /** Set if the answer assumes more capacity than the design has. The `now` cells assume it too. */
  readonly premise?: string;
  readonly rows: readonly Readonly<{
    label: string;
    subject?: string;
    now: AnswerCell;
    whatIf: AnswerCell;
    withFixes?: AnswerCell;
  }>[];
  /** Each was verified by solving the scenario again. */
  readonly fixes: readonly Readonly<{ node: string | null; title: string; detail: string }>[];
  /** Supporting facts, such as lost guarantees or pairs of failures. */
  readonly lists: readonly Readonly<{ title: string; items: readonly { readonly text: string }[] }>[];
  /** Assumptions and remaining limits. */
  readonly notes: readonly string[];
  /** For a spike or a failure: the impact without and with all fixes. */
  readonly impact?: TimedImpact;
  readonly impactWithFixes?: TimedImpact;
}

export interface AnswerCell {
  readonly text: string;
  readonly change?: "better" | "worse";
}

export interface TimedImpact {
  readonly durationMs: number;
  /** The requests sent in `durationMs`, and afterward while more than 1% fail. */
  readonly requests: number;
  /** Errors and timeouts beyond the normal error rate, including those during recovery. */
  readonly failedRequests: number;
  /** Requests that succeed after waiting in a backlog, including those during recovery. */
  readonly slowRequests: number;
  /** Total rates in normal operation, and their means over the period of `requests`. */
  readonly before: Outcome;
  readonly after: Outcome;
  /** Set for an outage of an overloaded design. All values then assume that the overload is fixed. */
  readonly isRelieved?: true;
  /** The most messages and requests that are queued at one time. A topic counts its largest lag. */
  readonly peakBacklog: number;
  /** From the end of the spike or failure. Null if the design doesn't recover by itself. */
  readonly recoveryMs: number | null;
  /** In US dollars, compared with normal traffic for the same time. */
  readonly extraCost: number;
  readonly lostMessages: number;
  /** Messages that run out of delivery attempts. */
  readonly deadLetters: number;
  /** IDs of components so busy that random timeouts can open a circuit breaker. The totals ignore that. */
  readonly mayCollapse: readonly string[];
  readonly backlogs: readonly Readonly<{ node: string; peak: number; recoveryMs: number | null }>[];
  /** The components that add instances. `isAssumed` means that one has no autoscaling policy. */
  readonly scaled: readonly Readonly<{ node: string; from: number; to: number; afterMs: number; isAssumed: boolean }>[];
}
