import { loadFailureEvent } from "#src/core/util/load-error.ts";
import { trustedWorkerUrl } from "./trusted-worker-url.ts";

/**
 * Worker scripts that failed to load. Each is reported only once, although its worker is restarted after every edit.
 */
const reportedUrls = new Set<string>();

/** Starts one of the application's workers, and reports it if its script fails to load. */
export function startWorker(url: string, options: WorkerOptions): Worker {
  const worker = new Worker(trustedWorkerUrl(url), options);
  worker.addEventListener("error", (event) => {
    // An exception inside the worker is an ErrorEvent. A failed download is a plain Event.
    if (event instanceof ErrorEvent || reportedUrls.has(url)) return;
    reportedUrls.add(url);
    dispatchEvent(new Event(loadFailureEvent));
  });
  return worker;
}
