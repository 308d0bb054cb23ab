import { withoutImages } from "#src/core/design/images.ts";
import type {
  SimulationCommand,
  SimulationEngine,
  SimulationRequest,
  SimulationResponse,
} from "#src/editor/session/simulation-ports.ts";
import type { WorkerLike } from "./client/worker-client.ts";

export type SimulationMessage = ({ readonly type: "start" } & SimulationRequest) | SimulationCommand;

/** Runs each simulation in a worker. Stopping a run terminates its worker, and a completed run's worker is reused. */
export function createSimulationEngine(startWorker: () => WorkerLike<SimulationMessage>): SimulationEngine {
  const idle: WorkerLike<SimulationMessage>[] = [];
  return {
    start(request, listener) {
      const worker = idle.pop() ?? startWorker();
      let hasEnded = false;

      function end(isReusable: boolean): void {
        if (hasEnded) return;
        hasEnded = true;
        if (isReusable) idle.push(worker);
        else worker.terminate();
      }

      function respond(response: SimulationResponse): void {
        if (hasEnded) return;
        if (response.type === "report" || response.type === "failure") end(response.type === "report");
        listener(response);
      }

      const fail = (reason: string) => respond({ type: "failure", message: `The simulation failed: ${reason}` });
      worker.onmessage = ({ data }) => respond(data);
      worker.onerror = (event) => {
        event.preventDefault();
        fail(event.message || "the worker stopped");
      };
      worker.onmessageerror = () => fail("the worker's response couldn't be read");
      worker.postMessage({ ...request, type: "start", design: withoutImages(request.design) });
      return {
        send(command) {
          if (!hasEnded) worker.postMessage(command);
        },
        stop: () => end(false),
      };
    },
  };
}
