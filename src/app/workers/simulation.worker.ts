import { catalog } from "#library/catalog.ts";
import { serveRequests } from "#src/editor/workers/client/serve-requests.ts";
import { createSimulationLoop } from "#src/editor/workers/simulation-loop.ts";
import { createOnCallHandlers } from "#src/features/interview/model/on-call/on-call-exercise.ts";
import { yieldToEventLoop } from "./yield-to-event-loop.ts";

// The on-call exercise shares this script, because a separate script would bundle the engine twice.
if (self.name === "on-call") serveRequests(createOnCallHandlers());
else serveSimulations();

function serveSimulations(): void {
  const receive = createSimulationLoop({
    catalog,
    post: (update) => self.postMessage(update),
    yieldToEventLoop,
    nowMs: () => performance.now(),
  });

  self.onmessage = ({ data }) => void receive(data);
}
