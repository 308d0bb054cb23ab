import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/lib/processes.mjs";

const ignoredNames = new Set([
  "node_modules",
  "dist",
  ".git",
  ".cache",
  "test-results",
  "playwright-report",
  "coverage",
]);

/** Paths are relative to the repository root and use forward slashes. */
export const projectFiles: readonly string[] = listFiles("");

export const projectTree: ReadonlySet<string> = new Set(projectFiles);

export const sourceFiles: readonly string[] = projectFiles.filter(
  (path) => /^(?:src|component-library)\//.test(path) && /\.(?:ts|tsx|css|html)$|^src\/server\//.test(path),
);

export function readProjectFile(path: string): string {
  return readFileSync(join(root, path), "utf8");
}

function listFiles(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
    if (entry.isDirectory()) return ignoredNames.has(entry.name) ? [] : listFiles(path);
    // In a linked Git worktree, `.git` is a file.
    return entry.isFile() && !ignoredNames.has(entry.name) ? [path] : [];
  });
}
