import { errorMessageOf, fail, succeed } from "#src/core/util/result.ts";

type RequestHandler = (request: never, soFar: (partialResult: unknown) => void) => unknown;

/**
 * Runs in a worker, and dispatches each request to the handler with the matching name. A handler can be async. The next
 * request waits for it, because the client matches responses by their order.
 */
export function serveRequests<Name extends string>(handlers: Readonly<Record<Name, RequestHandler>>): void {
  let previous = Promise.resolve();
  self.onmessage = ({ data }: MessageEvent<{ readonly name: Name; readonly request: never }>) => {
    previous = previous.then(async () => {
      try {
        self.postMessage(succeed(await handlers[data.name](data.request, (soFar) => self.postMessage({ soFar }))));
      } catch (error) {
        self.postMessage(fail(errorMessageOf(error)));
      }
    });
  };
}
