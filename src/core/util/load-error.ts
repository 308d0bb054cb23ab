/** The `window` event that reports a script or style sheet that failed to load. */
export const loadFailureEvent = "plimsoll:load-failure";

/** The `window` event that reports that the server responds again after it didn't. */
export const reconnectEvent = "plimsoll:reconnect";

/** Matches the failed-import messages of Chromium, Firefox, Safari, and Vite, which have no dedicated error type. */
const loadErrorMessage =
  /(?:Failed to fetch|error loading) dynamically imported module|Importing a module script failed|not a valid JavaScript MIME type|Unable to preload CSS/;

/** Returns true if a dynamic import failed because one of its files didn't load. */
export function isLoadError(error: unknown): boolean {
  return error instanceof Error && loadErrorMessage.test(error.message);
}

/** The reason for a worker failure that the browser reports without a message. */
export const workerStopped = "the worker stopped";
