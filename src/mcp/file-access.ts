import { lstatSync, readFileSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { kindDirectory } from "#library/catalog.ts";
import { DesignError, throwInvalidValue, unwrapOrThrow } from "#src/api/design-error.ts";
import { openWithOptions } from "#src/api/open-with-options.ts";
import type { ImportOptions } from "#src/api/types.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { detectFormat } from "#src/io/import/detect-format.ts";
import { maxFileBytes } from "#src/io/import/identify-file.ts";
import { summarizeImport } from "#src/io/import/summarize-import.ts";
import { findInputFiles } from "./find-input-files.ts";

/** Services that the host program provides to the MCP tools. */
export interface McpEnvironment {
  readonly folder: string;
  /** Writes a file atomically. */
  readonly write: (path: string, content: string, mayReplace: boolean) => void;
  /** Resolves to null if no PNG renderer is installed. */
  readonly rasterize: (svg: string) => Promise<Uint8Array | null>;
}

const pathExists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

/** Resolves all symlinks in a path, even if its last segments don't exist yet. */
const realPath = (path: string): string =>
  pathExists(path) || dirname(path) === path ? realpathSync(path) : join(realPath(dirname(path)), basename(path));

function isWithin(folder: string, resolvedPath: string): boolean {
  const relativePath = relative(realpathSync(folder), resolvedPath);
  return !isAbsolute(relativePath) && relativePath.split(sep)[0] !== "..";
}

export function pathWithin(folder: string, file: string): string {
  const path = realPath(resolve(folder, file));
  return !isWithin(folder, path)
    ? throwInvalidValue(
        "file",
        "is outside the server's working directory",
        "a path inside the directory where the server started",
      )
    : path;
}

/** Returns null if the file doesn't exist. */
export const fingerprintOf = (path: string): string | null =>
  pathExists(path) ? checksum(readFileSync(path, "utf8")).slice(-8) : null;

export interface DesignArguments extends Pick<ImportOptions, "rate" | "samplingRate"> {
  readonly design?: object | string;
  readonly file?: string;
}

const maxSummaryRows = 3;

/** Loads the design from a tool call's `design` or `file` argument, along with notes to include in the response. */
export function loadDesignArgument(
  { design, file, ...options }: DesignArguments,
  folder: string,
): { readonly design: Design; readonly messages: readonly string[] } {
  const open = (input: Parameters<typeof openWithOptions>[0], ...messages: string[]) => {
    const opened = openWithOptions(input, options);
    if (!opened.ok) {
      // In a folder or an included file, a line number alone doesn't locate the error.
      const { file: path, problems } = opened.problem;
      const prefix =
        file === undefined || design !== undefined || path === "" || path === basename(file) ? "" : `${path}: `;
      throw new DesignError(problems.map((problem) => ({ ...problem, message: prefix + problem.message })));
    }
    const { notes, imported } = opened.value;
    const summary =
      imported === undefined
        ? []
        : summarizeImport(imported.source, imported.preview, opened.value.design, maxSummaryRows);
    const hint =
      imported && opened.value.design.journeys.size === 0 ? ['No traffic is set. Pass "rate" to compute metrics.'] : [];
    return {
      design: opened.value.design,
      messages: [...messages, ...summary, ...hint, ...notes.slice(0, 5).map(({ message }) => `Note: ${message}`)],
    };
  };
  if (typeof design === "object")
    return { design: unwrapOrThrow(readDesignValue(design, kindDirectory)), messages: [] };
  if (design !== undefined) {
    // The text syntax has the same arrows as D2, and takes priority.
    const isTextSyntax =
      !/^\s*\{/.test(design) && (detectFormat(design.replace(/\r\n?/g, "\n"))?.folder ?? "d2") === "d2";
    return open({ files: [{ path: isTextSyntax ? "-.line.txt" : "-", bytes: Buffer.from(design) }] });
  }
  const path = pathWithin(
    folder,
    file ?? throwInvalidValue("$", "no design was provided", 'a "design" or "file" argument'),
  );
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile() && !stats?.isDirectory()) throwInvalidValue("file", "not found", "a design file");
  if (stats.isFile() && stats.size > maxFileBytes)
    throwInvalidValue("file", `is too large (${stats.size} bytes)`, "a file of at most 50 MB");
  const input = findInputFiles(
    [path],
    (named) => readFileSync(named),
    (other) => isWithin(folder, realPath(other)),
  );
  if (stats.isFile()) return open(input, `File fingerprint: ${fingerprintOf(path)}`);
  return input.notice === null ? open(input) : open(input, `Note: ${input.notice}`);
}
