import type { Design } from "#src/core/design/document.ts";
import type { InputFile } from "#src/io/files/identify-file.ts";
import { type OpenOptions, openFiles } from "#src/io/open-file.ts";
import type { ImportOptions } from "./types.ts";

/** Opens files with the import options that the library, the MCP server, and the CLI share. */
export function openWithOptions(
  { files, readNearby }: { readonly files: readonly InputFile[]; readonly readNearby?: OpenOptions["readNearby"] },
  { rate = 0, reads = 0, writes = 0, samplingRate = 1, page, profiles = [] }: Omit<ImportOptions, "files" | "update">,
  current?: Design,
): ReturnType<typeof openFiles> {
  return openFiles(files, {
    ratePerSecond: rate,
    readsPerSecond: reads,
    writesPerSecond: writes,
    samplingRate,
    profiles,
    ...(page !== undefined && { page: page - 1 }),
    ...(readNearby && { readNearby }),
    ...(current && { current }),
  });
}

/**
 * Returns the date to print in generated files. For reproducible output, set `SOURCE_DATE_EPOCH` (Unix time in
 * seconds).
 */
export function today(): string {
  const seconds = Number(process.env["SOURCE_DATE_EPOCH"] || Number.NaN);
  return new Date(Number.isFinite(seconds) ? seconds * 1000 : Date.now()).toISOString().slice(0, 10);
}
