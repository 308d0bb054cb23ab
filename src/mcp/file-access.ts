import { lstatSync, readFileSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { kindDirectory } from "#library/catalog.ts";
import { throwInvalidValue, unwrapOrThrow } from "#src/api/design-error.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { openFile } from "#src/io/open-file.ts";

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

export function pathWithin(folder: string, file: string): string {
  const path = realPath(resolve(folder, file));
  const relativePath = relative(realpathSync(folder), path);
  return isAbsolute(relativePath) || relativePath.split(sep)[0] === ".."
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

export interface DesignArguments {
  readonly design?: object | string;
  readonly file?: string;
}

/** Loads the design from a tool call's `design` or `file` argument, along with notes to include in the response. */
export function loadDesignArgument(
  { design, file }: DesignArguments,
  folder: string,
): { readonly design: Design; readonly messages: readonly string[] } {
  const parse = (name: string, bytes: Uint8Array, ...messages: string[]) => {
    const result = openFile(name, bytes, kindDirectory);
    return {
      design: unwrapOrThrow(result),
      messages: [
        ...messages,
        ...((result.ok && result.notes) || []).slice(0, 5).map(({ message }) => `Note: ${message}`),
      ],
    };
  };
  if (typeof design === "object")
    return { design: unwrapOrThrow(readDesignValue(design, kindDirectory)), messages: [] };
  if (design !== undefined) return parse(/^\s*\{/.test(design) ? "-" : "-.line.txt", Buffer.from(design));
  const path = pathWithin(
    folder,
    file ?? throwInvalidValue("$", "no design was provided", 'a "design" or "file" argument'),
  );
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() !== true)
    throwInvalidValue("file", "not found", "a design file");
  return parse(basename(path), readFileSync(path), `File fingerprint: ${fingerprintOf(path)}`);
}
