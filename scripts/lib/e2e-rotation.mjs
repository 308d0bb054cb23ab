import { execFileSync } from "node:child_process";
import { root } from "./processes.mjs";

export const turnCount = 3;

/** These files run for every commit, because they cover drawing, the answers, and stored data. */
export const essentialFiles = [
  "analysis",
  "backup",
  "connections",
  "content-security-policy",
  "design-persistence",
  "draw",
  "durability",
  "export",
  "first-design",
  "fix-overload",
  "home-page",
  "import-files",
  "load-slider",
  "paths",
  "quick-add",
  "random-gestures",
  "storage-failures",
  "text-editing",
  "top-risks",
  "what-if",
].map((name) => `tests/e2e/${name}.spec.ts`);

/**
 * Selects the essential files, and this turn's share of the others.
 *
 * @param {readonly string[]} files every e2e file
 * @param {number} turn
 * @returns {string[]}
 */
export function filesOfTurn(files, turn) {
  const rotating = files.filter((file) => !essentialFiles.includes(file)).sort();
  const due = rotating.filter((_, index) => index % turnCount === turn % turnCount);
  return [...essentialFiles, ...due];
}

/**
 * Returns the number of commits, so that consecutive commits take consecutive turns.
 *
 * @returns {number}
 */
export function currentTurn() {
  return Number(execFileSync("git", ["rev-list", "--count", "HEAD"], { cwd: root, encoding: "utf8" }));
}
