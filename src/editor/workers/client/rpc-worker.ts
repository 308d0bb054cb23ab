import { fail } from "#src/core/util/result.ts";
import { startWorker } from "./start-worker.ts";
import { createWorkerClient } from "./worker-client.ts";

/** Creates an RPC client for one worker, which starts on the first request and responds in request order. */
export function createRpcWorker(workerUrl: string, title: string) {
  const pendingCallbacks: ((message: object) => void)[] = [];
  const client = createWorkerClient({
    startWorker: () => startWorker(workerUrl, { type: "module", name: title }),
    onMessage: (message: object) => ("soFar" in message ? pendingCallbacks[0] : pendingCallbacks.shift())?.(message),
    onFailure: stop,
  });

  function stop(reason: string): void {
    client.stop();
    for (const callback of pendingCallbacks.splice(0)) callback(fail(reason));
  }

  return {
    call: (name: string, request: unknown, onPartialResult?: (partialResult: never) => void) =>
      new Promise<never>((resolve) => {
        client.post({ name, request });
        pendingCallbacks.push((message) =>
          "soFar" in message ? onPartialResult?.(message.soFar as never) : resolve(message as never),
        );
      }),
    dispose: () => stop("it was canceled"),
  };
}
