import { catalog } from "#library/catalog.ts";
import { serveRequests } from "#src/editor/workers/client/serve-requests.ts";
import { createSimulationLoop } from "#src/editor/workers/simulation-loop.ts";
import { createOnCallHandlers } from "#src/features/interview/model/on-call/on-call-exercise.ts";

// The on-call exercise shares this script, because a separate script would bundle the engine twice.
if (self.name === "on-call") serveRequests(createOnCallHandlers());
else serveSimulations();

function serveSimulations(): void {
  // Yield by posting a message to this worker. Pending messages run first, and there is no minimum delay as with
  // `setTimeout`.
  const pendingYields: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => pendingYields.shift()?.();

  const receive = createSimulationLoop({
    catalog,
    post: (update) => self.postMessage(update),
    yieldToEventLoop: (afterMs) =>
      new Promise<void>((resolve) => {
        if (afterMs > 0) {
          setTimeout(resolve, afterMs);
          return;
        }
        pendingYields.push(resolve);
        port2.postMessage(null);
      }),
    nowMs: () => performance.now(),
  });

  self.onmessage = ({ data }) => void receive(data);
}
