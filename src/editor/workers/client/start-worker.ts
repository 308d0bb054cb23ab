import { loadFailureEvent } from "#src/core/util/load-error.ts";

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

/**
 * The subset of the Trusted Types API that the app uses. A TrustedScriptURL is typed as a string because it's used as
 * one.
 */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: { createScriptURL: (url: string) => string },
  ): {
    createScriptURL(url: string): string;
  };
}

declare const trustedTypes: TrustedTypes | undefined;

const policy =
  typeof trustedTypes === "undefined"
    ? { createScriptURL: requireSameOrigin }
    : trustedTypes.createPolicy("plimsoll-worker", { createScriptURL: requireSameOrigin });

/**
 * Returns a trusted script URL, which the content security policy requires for workers. Throws if the URL is
 * cross-origin.
 */
export function trustedWorkerUrl(url: string): string {
  return policy.createScriptURL(url);
}

function requireSameOrigin(url: string): string {
  if (new URL(url, location.href).origin !== location.origin) {
    throw new Error(`A worker script must be same-origin: ${url}`);
  }
  return url;
}
