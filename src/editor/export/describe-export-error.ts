import { isLoadError } from "#src/core/util/load-error.ts";
import { errorMessageOf } from "#src/core/util/result.ts";

export function isExportCanceled(error: unknown): boolean {
  return error instanceof DOMException && error.name === "AbortError";
}

export function describeExportError(error: unknown): string {
  if (isExportCanceled(error)) return "Export canceled.";
  if (isLoadError(error)) return "The exporter didn't load. Reload the page, then export again.";
  if (error instanceof DOMException && error.name === "NotAllowedError") {
    const cause = window.isSecureContext ? "the browser blocked clipboard access" : "the clipboard requires HTTPS";
    return `Nothing was copied because ${cause}. In Share, select the text and copy it, or download a file.`;
  }
  return `Export failed. ${errorMessageOf(error)}`;
}
