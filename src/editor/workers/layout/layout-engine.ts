import type { LayoutEngine } from "#src/editor/session/ports.ts";

/**
 * Runs the Eclipse Layout Kernel (ELK) in a worker that's loaded on demand. ELK can't be interrupted, so a cancellation
 * terminates the worker.
 */
export function createLayoutEngine(startWorker: () => Worker): LayoutEngine {
  return {
    async layout(design, request) {
      const { signal } = request;
      const [{ default: ELK }, { chooseLayout }] = await Promise.all([
        import("elkjs/lib/elk-api.js"),
        import("./choose-layout.ts"),
      ]);
      signal.throwIfAborted();
      const worker = startWorker();
      const elk = new ELK({ workerFactory: () => worker });
      const interrupted = new Promise<never>((_, reject) => {
        worker.onerror = () => reject(new Error("the layout worker stopped"));
        signal.addEventListener("abort", () => reject(signal.reason));
      });
      try {
        return await Promise.race([interrupted, chooseLayout(design, request, (graph) => elk.layout(graph))]);
      } finally {
        elk.terminateWorker();
      }
    },
  };
}
