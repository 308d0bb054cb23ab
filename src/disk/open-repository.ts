import { existsSync, readdirSync, realpathSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join, resolve, sep } from "node:path";
import { once } from "#src/core/util/once.ts";
import type { Repository } from "#src/io/files/read-files.ts";
import { isWithin } from "./is-within.ts";

type PathCheck = (absolutePath: string) => boolean;

/** Gives access to the modules and bases around an imported folder. Symbolic links can't lead past the boundary. */
export function openRepository(
  folder: string,
  readFile: (absolutePath: string) => Uint8Array | undefined,
  isAllowed: PathCheck,
  home: string = homedir(),
): Repository {
  const start = once(() => realpathSync(folder));
  const root = once(() => findRoot(start(), isAllowed));
  function access<Output>(path: string, operation: (absolutePath: string) => Output): Output | undefined {
    try {
      const target = resolve(start(), path);
      const boundary = root() ?? boundaryWithoutRepository(start(), path, home);
      return isAllowed(target) && isWithin(boundary, target) ? operation(target) : undefined;
    } catch {
      // The reader reports what it lacks.
      return undefined;
    }
  }
  return {
    read: (path) => access(path, readFile),
    list: (path) => access(path, listFileNames) ?? [],
  };
}

function listFileNames(folder: string): readonly string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries.filter((entry) => !entry.isDirectory()).map(({ name }) => name);
}

/** In a worktree or a submodule, ".git" is a file. */
function findRoot(folder: string, isAllowed: PathCheck): string | null {
  if (!isAllowed(folder)) return null;
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? null : findRoot(dirname(folder), isAllowed);
}

/** An unpacked archive has no marked root, so a path can climb to any folder that could be a project's. */
function boundaryWithoutRepository(start: string, path: string, home: string): string {
  const climb = path.split("/").filter((segment) => segment === "..");
  const ancestor = resolve(start, climb.join(sep));
  const isTooWide = dirname(ancestor) === ancestor || isWithin(ancestor, home);
  return isTooWide ? start : ancestor;
}
