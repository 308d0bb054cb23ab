import * as v from "valibot";
import type { Design } from "#src/core/design/document.ts";
import type { ReplicationRecord } from "#src/core/engine/simulation/replication-record.ts";
import type { RunPhase, RunSchedule } from "#src/core/engine/simulation/results/run-phases.ts";
import type { RunResult } from "#src/core/engine/simulation/results/run-result.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import type {
  InjectedFailure,
  SimulationOptions,
  SimulationResponse,
  SimulationSpeed,
} from "#src/editor/session/simulation-ports.ts";
import { shallowDesignSchema, whatIfEffectsSchema } from "./analysis-protocol.ts";

/** A message from the main thread to a simulation worker. */
export type SimulationMessage =
  /**
   * Assigns repetitions of the simulation to the worker, which runs them one phase (warm-up or measurement) at a time.
   */
  | {
      readonly type: "measure";
      readonly design: Design;
      readonly options: SimulationOptions;
      readonly replications: readonly number[];
    }
  | { readonly type: "leg"; readonly leg: RunPhase }
  /** Asks one worker to build the final report from the results of all workers. */
  | { readonly type: "conclude"; readonly result: RunResult; readonly eventsPerSecond: number }
  | {
      readonly type: "watch";
      readonly design: Design;
      readonly options: SimulationOptions;
      readonly speed: SimulationSpeed;
      readonly skipSeconds?: number;
    }
  | { readonly type: "pause" }
  | { readonly type: "resume" }
  | { readonly type: "speed"; readonly speed: SimulationSpeed }
  | { readonly type: "disturb"; readonly disturbance: InjectedFailure }
  | { readonly type: "recover"; readonly target: string | null }
  | { readonly type: "finish" };

/** A message from a simulation worker: either a response for the caller or that worker's progress. */
export type SimulationWorkerMessage =
  | { readonly type: "ready"; readonly course: RunSchedule }
  /**
   * A progress update. `points` is the chart data since the last update. Only one worker sends it, averaged over its
   * repetitions of the simulation.
   */
  | {
      readonly type: "going";
      readonly events: number;
      readonly simulatedMs: number;
      readonly points: readonly SeriesPoint[];
    }
  /** The worker finished a warm-up or measurement phase. `records` has the results only after the last phase. */
  | {
      readonly type: "leg-done";
      readonly events: number;
      readonly simulatedMs: number;
      readonly observations: readonly (readonly number[])[];
      readonly records: readonly ReplicationRecord[];
    }
  | SimulationResponse;

const finite = v.pipe(v.number(), v.finite());
const positive = v.pipe(finite, v.gtValue(0));
const nonNegative = v.pipe(finite, v.minValue(0));
const count = v.pipe(v.number(), v.integer(), v.minValue(0));

const options = v.object({
  load: positive,
  seed: v.pipe(v.number(), v.safeInteger()),
  seconds: positive,
  warmUpSeconds: v.union([v.literal("found"), nonNegative]),
  replications: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1000)),
  scenario: v.nullable(v.string()),
  whatIf: v.exactOptional(whatIfEffectsSchema),
  intervalMs: v.exactOptional(positive),
});

const speed = v.union([v.literal("max"), positive]);

const disturbance = v.object({
  type: v.picklist(["down", "slow", "errors", "cold", "traffic", "partition"]),
  target: v.exactOptional(v.string()),
  amount: v.exactOptional(nonNegative),
  forMs: v.exactOptional(positive),
});

const messageSchema = v.variant("type", [
  v.object({
    type: v.literal("measure"),
    design: shallowDesignSchema,
    options,
    replications: v.pipe(v.array(count), v.minLength(1)),
  }),
  v.object({
    type: v.literal("leg"),
    leg: v.object({
      measureFromMs: v.nullable(nonNegative),
      untilMs: positive,
      isLast: v.boolean(),
      observeEveryMs: nonNegative,
    }),
  }),
  v.object({
    type: v.literal("conclude"),
    result: v.custom<RunResult>((value) => typeof value === "object" && value !== null && "records" in value),
    eventsPerSecond: nonNegative,
  }),
  v.object({
    type: v.literal("watch"),
    design: shallowDesignSchema,
    options,
    speed,
    skipSeconds: v.exactOptional(nonNegative),
  }),
  v.object({ type: v.literal("pause") }),
  v.object({ type: v.literal("resume") }),
  v.object({ type: v.literal("speed"), speed }),
  v.object({ type: v.literal("disturb"), disturbance }),
  v.object({ type: v.literal("recover"), target: v.nullable(v.string()) }),
  v.object({ type: v.literal("finish") }),
]);

const list = v.custom<readonly never[]>((value) => Array.isArray(value));
const progressFields = { events: nonNegative, simulatedMs: nonNegative };

const workerMessageSchema = v.variant("type", [
  v.object({ type: v.literal("ready"), course: v.looseObject({ durationMs: positive, timeline: list }) }),
  v.object({ type: v.literal("going"), ...progressFields, points: list }),
  v.object({ type: v.literal("leg-done"), ...progressFields, observations: list, records: list }),
  v.object({ type: v.literal("progress"), progress: v.looseObject({ done: v.number(), points: list, traces: list }) }),
  v.object({
    type: v.literal("report"),
    report: v.looseObject({ format: v.literal("plimsoll-simulation"), version: v.literal(1) }),
    comparison: v.looseObject({ rows: list }),
    traces: list,
  }),
  v.object({
    type: v.literal("problem"),
    problems: v.array(v.looseObject({ message: v.string() })),
    endsRun: v.boolean(),
  }),
  v.object({ type: v.literal("failure"), message: v.string() }),
]);

/** Returns null if the data isn't a valid simulation message. */
export function parseSimulationMessage(data: unknown): SimulationMessage | null {
  const parsed = v.safeParse(messageSchema, data);
  return parsed.success ? parsed.output : null;
}

/**
 * Returns null if the data isn't a valid worker message. The worker is trusted, so records aren't validated field by
 * field.
 */
export function parseSimulationWorkerMessage(data: unknown): SimulationWorkerMessage | null {
  return v.is(workerMessageSchema, data) ? (data as unknown as SimulationWorkerMessage) : null;
}
