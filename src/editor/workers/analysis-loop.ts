import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { dependsOnSizingLoad, sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { AnalysisRequest, AnalysisStage, LoadRequest } from "#src/editor/session/ports.ts";
import { type AnalysisMessage, createStageEncoder, type StageMessage } from "./analysis-protocol.ts";
import { createStages, type StageContext, type Steps, sliceMs } from "./analysis-stages.ts";

interface AnalysisLoopOptions extends StageContext {
  readonly post: (message: StageMessage) => void;
  /** Lets the worker read its queued messages. */
  readonly yieldToEventLoop: () => Promise<void>;
}

/** Returns the worker's message handler. It sends the stages of a request until the next message cancels them. */
export function createAnalysisLoop(options: AnalysisLoopOptions): (message: AnalysisMessage) => Promise<void> {
  const { catalog, post, yieldToEventLoop, nowMs } = options;
  const encode = createStageEncoder();
  let latest: { readonly request: AnalysisRequest; stages: ReturnType<typeof compile> | null } | undefined;
  let running: AbortController | undefined;

  function compile({
    design,
    load,
    whatIfEffects = [],
    refinesFirst,
  }: AnalysisRequest): (request: LoadRequest) => Steps {
    const prepare = (at: number) => analysisWithEffects(sizedFor(design, at), catalog, whatIfEffects);
    const analysis = prepare(load);
    if (analysis.ok) {
      let last = { load, analysis: analysis.value };
      const isResized = dependsOnSizingLoad(analysis.value.compiled);
      const analysisAt = (at: number): PreparedAnalysis => {
        const next = isResized && at !== last.load ? prepare(at) : null;
        if (next?.ok === true) last = { load: at, analysis: next.value };
        return last.analysis;
      };
      return createStages(analysis.value, analysisAt, options, refinesFirst);
    }
    return function* () {
      yield { type: "problem", problems: analysis.problem };
    };
  }

  return async (message) => {
    running?.abort();
    running = new AbortController();
    const { signal } = running;
    const { serial, load } = message;
    const send = (stage: AnalysisStage): void => post(encode({ ...stage, serial, load }));
    if (message.type === "analyse") latest = { request: message, stages: null };
    // Yield first, so that only the last of several queued designs is compiled.
    await yieldToEventLoop();
    if (signal.aborted || latest === undefined) return;
    try {
      let sliceEndMs = nowMs() + sliceMs;
      latest.stages ??= compile(latest.request);
      for (const step of latest.stages(message)) {
        if (step instanceof Promise) await step;
        else if (step !== undefined) send(step);
        else if (nowMs() < sliceEndMs) continue;
        await yieldToEventLoop();
        if (signal.aborted) return;
        sliceEndMs = nowMs() + sliceMs;
      }
    } catch (error) {
      if (signal.aborted) return;
      // The next request can't continue a computation that threw.
      latest.stages = null;
      send({ type: "failure", message: `The analysis failed: ${errorMessageOf(error)}` });
    }
  };
}
