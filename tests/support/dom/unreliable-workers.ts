import { startInProcessWorker } from "./in-process-worker.ts";

type Mode = "works" | "stalls" | "crashes" | "crashes after the headline" | "crashes in the background";

/** Real analysis workers that a test can stall or crash. Stalled requests run when the mode returns to "works". */
export function createUnreliableWorkers() {
  let mode: Mode = "works";
  const stalled: (() => void)[] = [];

  function startWorker(): ReturnType<typeof startInProcessWorker> {
    const real = startInProcessWorker();
    const crash = (): void => worker.onerror?.(new ErrorEvent("error", { message: "out of memory" }));
    const worker: typeof real = {
      ...real,
      postMessage(request) {
        const isBackground = request.type === "study";
        if (mode === "crashes" || (mode === "crashes in the background" && isBackground)) queueMicrotask(crash);
        else if (mode === "stalls") stalled.push(() => real.postMessage(request));
        else real.postMessage(request);
      },
    };
    real.onmessage = (event) => {
      if (mode === "crashes after the headline" && event.data.type === "details") crash();
      else worker.onmessage?.(event);
    };
    return worker;
  }

  function setMode(next: Mode): void {
    mode = next;
    if (next === "works") for (const post of stalled.splice(0)) post();
  }

  return { startWorker, setMode };
}
