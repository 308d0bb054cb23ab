import { lstatSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";

export const pathExists = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

/** Resolves all symlinks in a path, even if its last segments don't exist yet. */
export const realPath = (path: string): string =>
  pathExists(path) || dirname(path) === path ? realpathSync(path) : join(realPath(dirname(path)), basename(path));

/** Throws a system error if the path can't be resolved. */
export function isWithin(folder: string, path: string): boolean {
  const relativePath = relative(realpathSync(folder), realPath(path));
  return !isAbsolute(relativePath) && relativePath.split(sep)[0] !== "..";
}
