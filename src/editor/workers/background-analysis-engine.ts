import { withoutImages } from "#src/core/design/images.ts";
import type {
  BackgroundAnalysisEngine,
  BackgroundAnalysisRequest,
  BackgroundAnalysisResponse,
} from "#src/editor/session/ports.ts";
import { createWorkerClient, type WorkerClient, type WorkerLike } from "./client/worker-client.ts";

/** A request to a background analysis worker, which handles one at a time. */
export type BackgroundAnalysisMessage = { readonly type: "study" } & BackgroundAnalysisRequest;

type Client = WorkerClient<BackgroundAnalysisMessage>;

/**
 * Runs each background analysis in its own worker. Canceling an analysis terminates its worker. One idle worker is reused.
 */
export function createBackgroundAnalysisEngine(
  startWorker: () => WorkerLike<BackgroundAnalysisMessage>,
): BackgroundAnalysisEngine {
  const running = new Map<Client, { readonly listener: (response: BackgroundAnalysisResponse) => void }>();
  let idle: Client | null = null;

  function createClient(): Client {
    function receive(response: BackgroundAnalysisResponse): void {
      const job = running.get(client);
      if (job === undefined) return;
      if (response.type === "result" || response.type === "failure") {
        running.delete(client);
        if (idle?.isRunning()) client.stop();
        else idle = client;
      }
      job.listener(response);
    }
    const client: Client = createWorkerClient({
      startWorker,
      onMessage: receive,
      onFailure: (reason) => receive({ type: "failure", message: `The background analysis failed: ${reason}` }),
    });
    return client;
  }

  return {
    start({ design, question }, listener) {
      const client = idle ?? createClient();
      const job = { listener };
      idle = null;
      running.set(client, job);
      client.post({ type: "study", design: withoutImages(design), question });
      return () => {
        if (running.get(client) !== job) return;
        running.delete(client);
        client.stop();
      };
    },
    dispose() {
      for (const client of [...running.keys(), idle]) client?.stop();
      running.clear();
    },
  };
}
