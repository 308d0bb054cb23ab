import { readdirSync } from "node:fs";
import { join, sep } from "node:path";
import { root } from "./processes.mjs";

const folders = ["src", "component-library", "scripts", "tests"];

/** @returns {string[]} every Vitest and Playwright test file, relative to the root */
export function listTestFiles() {
  return folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map(
        (path) => `${folder}/${path.replaceAll(sep, "/")}`,
      ),
    )
    .filter((path) => /\.test\.tsx?$/.test(path) || isE2eTest(path));
}

/** @param {string} path */
export function isE2eTest(path) {
  return path.startsWith("tests/e2e/") && path.endsWith(".spec.ts");
}
