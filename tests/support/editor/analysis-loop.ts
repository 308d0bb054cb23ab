import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisRequest, LoadRequest } from "#src/editor/session/ports.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import { createStageDecoder } from "#src/editor/workers/analysis-protocol.ts";

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Runs the worker's loop in this thread, without its pauses. The default clock stands still, so no time limit expires. */
export function startAnalysisLoop(nowMs: () => number = () => 0) {
  const decode = createStageDecoder();
  const stages: NonNullable<ReturnType<typeof decode>>[] = [];
  let serial = 0;
  const receive = createAnalysisLoop({
    catalog,
    post(message) {
      const stage = decode(structuredClone(message));
      if (stage === null) throw new Error("The worker sent an unreadable stage");
      stages.push(stage);
    },
    yieldToEventLoop: nextTurn,
    sleep: nextTurn,
    nowMs,
  });
  return {
    stages,
    types: () => stages.map(({ type }) => type),
    reports: () => stages.flatMap((stage) => ("report" in stage ? stage.report : [])),
    analyze: (design: Design, request: Partial<AnalysisRequest> = {}) =>
      receive({ type: "analyse", serial: ++serial, revision: serial, design, load: 1, withCurve: false, ...request }),
    changeLoad: (load: number, request: Partial<LoadRequest> = {}) =>
      receive({ type: "change-load", serial, load, withCurve: false, ...request }),
    async untilCount(count: number): Promise<void> {
      while (stages.length < count && stages.at(-1)?.type !== "failure") await nextTurn();
    },
  };
}
