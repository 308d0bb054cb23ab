import type { Design } from "#src/core/design/document.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { quoteJourney } from "../evaluation/node-queries.ts";
import { IncidentSimulation } from "./incident-simulation.ts";
import { readMetric } from "./metric-readings.ts";
import {
  type ExerciseEnding,
  exceedsLimits,
  maxExerciseMs,
  metricCheckMs,
  type OnCallAction,
  type OnCallView,
  repairMs,
  resolvedAfterMs,
  type Sample,
  tickMs,
} from "./on-call-types.ts";
import { type Incident, pickIncident } from "./pick-incident.ts";
import { buildPostmortem } from "./postmortem.ts";

/**
 * A journey is unhealthy only if it exceeded a limit in two of the last three ticks, because one bad tick can be noise.
 */
const [windowTicks, minBadTicks] = [3, 2];
/** More in-flight requests than this don't fit in a browser tab's memory. */
const maxInFlight = 1_000_000;

/**
 * An on-call exercise: a simulation with a hidden fault. It's deterministic for a given design, seed, and action
 * sequence.
 */
export class OnCallExercise {
  private readonly design: Design;
  private readonly incident: Incident;
  private readonly run: IncidentSimulation;
  private readonly baselineTicks: number;
  private readonly samples: Sample[] = [];
  private state: Omit<OnCallView, "nowMs" | "headline" | "journeys" | "load"> = {
    readings: [],
    repairs: [],
    disabledIds: [],
    admittedTenths: 10,
    healthySinceMs: null,
    postmortem: null,
  };
  private repairedAtMs: number | null = null;

  /** Starts the exercise at the point where users are already affected. */
  static open(design: Design, seed: number): Result<OnCallExercise, string> {
    const incident = pickIncident(design, seed);
    return incident.ok ? succeed(new OnCallExercise(design, incident.value, seed)) : fail(incident.problem);
  }

  private constructor(design: Design, incident: Incident, seed: number) {
    this.design = design;
    this.incident = incident;
    this.run = new IncidentSimulation(design, incident.load, seed);
    this.baselineTicks = 9 + seededRandom(seed).below(6);
    while (this.samples.length < this.baselineTicks) this.samples.push(this.run.tick());
    this.run.begin("fault", incident.fault);
    for (let tick = 0; tick < windowTicks; tick++) this.samples.push(this.run.tick());
  }

  private get nowMs(): number {
    return this.samples.length * tickMs;
  }

  perform(action: OnCallAction): OnCallView {
    if (this.state.postmortem === null) this.act(action);
    return this.view;
  }

  private act(action: OnCallAction): void {
    const { readings, repairs, disabledIds } = this.state;
    switch (action.type) {
      case "wait":
        this.advance(tickMs);
        return;
      case "give-up":
        this.end("given-up");
        return;
      case "look": {
        this.advance(metricCheckMs);
        const { nodeId, metric } = action;
        const reading = readMetric(
          this.samples.slice(0, this.baselineTicks),
          this.samples.slice(-metricCheckMs / tickMs),
          nodeId,
          metric,
        );
        this.state = { ...this.state, readings: [...readings, { nodeId, metric, atMs: this.nowMs, ...reading }] };
        return;
      }
      case "repair": {
        const { target } = action;
        const { fault } = this.incident;
        this.advance(repairMs);
        this.state = { ...this.state, repairs: [...repairs, { target, atMs: this.nowMs }] };
        if (target !== fault.target || fault.type === "cold" || this.repairedAtMs !== null) return;
        this.run.end("fault");
        this.repairedAtMs = this.nowMs;
        return;
      }
      case "take-out":
      case "put-back": {
        const { target } = action;
        const others = disabledIds.filter((id) => id !== target);
        this.run.end(`out ${target}`);
        if (action.type === "take-out") this.run.begin(`out ${target}`, { type: "down", target });
        this.state = { ...this.state, disabledIds: action.type === "take-out" ? [...others, target] : others };
        return;
      }
      case "let-in":
        this.run.end("let-in");
        if (action.tenths < 10) this.run.begin("let-in", { type: "traffic", amount: action.tenths / 10 });
        this.state = { ...this.state, admittedTenths: action.tenths };
        return;
    }
  }

  private advance(ms: number): void {
    for (let passed = 0; passed < ms && this.state.postmortem === null; passed += tickMs) {
      this.samples.push(this.run.tick());
      const isHealthy = this.unhealthyJourneys().length === 0 && !this.isSheddingLoad();
      const wellSinceMs = isHealthy ? (this.state.healthySinceMs ?? this.nowMs) : null;
      this.state = { ...this.state, healthySinceMs: wellSinceMs };
      if (wellSinceMs !== null && this.nowMs - wellSinceMs >= resolvedAfterMs) this.end("held");
      else if (this.nowMs >= maxExerciseMs) this.end("time");
      else if (this.run.inFlight > maxInFlight) this.end("swamped");
    }
  }

  /** Returns true if the admitted traffic is below the normal load. */
  private isSheddingLoad(): boolean {
    const { type, amount = 1 } = this.incident.fault;
    return this.state.admittedTenths * (type === "traffic" ? amount : 1) < 10;
  }

  /** Returns the journeys that recently exceeded their error rate or latency limit, highest error rate first. */
  private unhealthyJourneys() {
    return [...this.incident.limits]
      .flatMap(([id, limits]) => {
        const last = this.samples.slice(-windowTicks).flatMap(({ journeys }) => journeys.get(id) ?? []);
        const bad = last.filter((sample) => exceedsLimits(sample, limits));
        const latest = bad.at(-1);
        return latest === undefined || bad.length < minBadTicks
          ? []
          : [{ id, ...latest, fails: latest.errorRate > limits.errorRate }];
      })
      .toSorted(descending(({ errorRate }) => errorRate));
  }

  private end(ending: ExerciseEnding): void {
    const { design, samples, baselineTicks, repairedAtMs, incident } = this;
    const history = { ...this.state, design, samples, baselineTicks, repairedAtMs, fault: incident.fault };
    this.state = { ...this.state, postmortem: buildPostmortem(ending, history) };
  }

  private get headline(): string {
    const [worst] = this.unhealthyJourneys();
    if (worst === undefined)
      return this.isSheddingLoad() ? "Admitted traffic is healthy" : "The system is healthy for now";
    const name = quoteJourney(this.design, worst.id);
    return worst.fails
      ? `${formatPercent(worst.errorRate, { digits: 2 })} of ${name} requests are failing`
      : `The p99 latency of ${name} is ${formatDurationMs(worst.p99Ms, { digits: 2 })}`;
  }

  get view(): OnCallView {
    const { nowMs, headline, samples, incident } = this;
    const journeys = [...incident.limits].map(([id, limits]) => ({
      id,
      limits,
      samples: samples.flatMap((sample) => sample.journeys.get(id) ?? []),
    }));
    return { ...this.state, nowMs, headline, journeys, load: incident.load };
  }
}

/** Creates the worker handlers for one on-call exercise. */
export function createOnCallHandlers() {
  let exercise: OnCallExercise | null = null;
  return {
    open({ design, seed }: { readonly design: Design; readonly seed: number }): OnCallView {
      const opened = OnCallExercise.open(design, seed);
      if (!opened.ok) throw new Error(opened.problem);
      exercise = opened.value;
      return exercise.view;
    },
    make(action: OnCallAction): OnCallView {
      if (exercise === null) throw new Error("The on-call exercise hasn't started.");
      return exercise.perform(action);
    },
  };
}
