import { isObject } from "#src/core/util/collections.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import type { StorageError } from "#src/editor/session/ports.ts";

/**
 * Returns the names of an error and its causes. Dexie reports a full disk as an AbortError that wraps the quota error.
 */
function errorNamesOf(error: unknown): string[] {
  const names: string[] = [];
  for (let current: unknown = error, depth = 0; isObject(current) && depth < 5; depth += 1) {
    if ("name" in current && typeof current.name === "string") names.push(current.name);
    current = "inner" in current ? current.inner : "cause" in current ? current.cause : null;
  }
  return names;
}

function isQuotaError(error: unknown): boolean {
  return errorNamesOf(error).some((name) => name === "QuotaExceededError" || name === "QuotaExceeded");
}

const connectionErrorNames: ReadonlySet<string> = new Set([
  "DatabaseClosedError",
  "InvalidStateError",
  "DatabaseClosed",
]);

/**
 * Returns true if the browser closed the database unexpectedly, as happens in Safari and after site data is cleared.
 */
export function isConnectionError(error: unknown): boolean {
  return (
    errorNamesOf(error).some((name) => connectionErrorNames.has(name)) ||
    /connection.*lost/i.test(errorMessageOf(error))
  );
}

export const storageFullError: StorageError = {
  code: "quota",
  message: "Browser storage is full. Download this design as a file, and then free up space.",
};

export const newerDatabaseError: StorageError = {
  code: "newer-version",
  message: "A newer version of Plimsoll has saved designs in this browser. Reload the page to keep editing.",
};

export const newerRecordError: StorageError = {
  code: "newer-version",
  message: "A newer version of Plimsoll saved this design. Reload the page to edit it.",
};

export function notFoundError(id: string): StorageError {
  return { code: "not-found", message: `Design "${id}" wasn't found in this browser.` };
}

export function conflictError(storedRevision: number): StorageError {
  return { code: "conflict", message: "Another tab saved a different version of this design.", storedRevision };
}

export function unavailableError(detail: string): StorageError {
  const sentence = detail.trim().replace(/\.*$/, ".");
  return { code: "unavailable", message: `Browser storage is unavailable: ${sentence}` };
}

export function toStorageError(error: unknown): StorageError {
  return isQuotaError(error) ? storageFullError : unavailableError(errorMessageOf(error));
}
