import { existsSync, readdirSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { root } from "./processes.mjs";

const folders = ["src", "component-library", "scripts", "tests"];

/**
 * Lists the Vitest and Playwright files whose path contains any of the filters, or all of them if there are none.
 *
 * @param {readonly string[]} [filters] paths, or substrings of paths
 * @returns {string[]} paths relative to the root
 */
export function listTestFiles(filters = []) {
  const substrings = filters.map(toSubstring);
  return folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map(
        (path) => `${folder}/${path.replaceAll(sep, "/")}`,
      ),
    )
    .filter((path) => /\.test\.tsx?$/.test(path) || isE2eTest(path))
    .filter((path) => substrings.length === 0 || substrings.some((substring) => path.includes(substring)));
}

/**
 * @param {string} filter
 * @returns {string}
 */
function toSubstring(filter) {
  // npm runs scripts in the root, and sets INIT_CWD to the folder where the user typed the command.
  const path = resolve(process.env["INIT_CWD"] ?? root, filter);
  const substring = existsSync(path) ? relative(root, path) : filter;
  return substring.replaceAll(sep, "/");
}

/** @param {string} path */
export function isE2eTest(path) {
  return path.startsWith("tests/e2e/") && path.endsWith(".spec.ts");
}
