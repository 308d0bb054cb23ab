import { execFileSync } from "node:child_process";
import { root } from "./processes.mjs";

/** Where this branch left the main one, here or where it was cloned from; on the main branch itself, its last commit. */
export function beginOfChange() {
  for (const main of ["origin/main", "main"]) {
    try {
      return execFileSync("git", ["merge-base", "HEAD", main], { cwd: root, encoding: "utf8", stdio: "pipe" }).trim();
    } catch {
      // There is no such branch here.
    }
  }
  return "HEAD";
}

/** Whether the change touches one of these folders, with what is not committed. @param {readonly string[]} folders */
export function changeTouches(folders) {
  const ask = (/** @type {readonly string[]} */ ...args) =>
    execFileSync("git", [...args, "--", ...folders], { cwd: root, encoding: "utf8", stdio: "pipe" }).trim();
  try {
    return (
      ask("diff", "--name-only", beginOfChange()) !== "" || ask("ls-files", "--others", "--exclude-standard") !== ""
    );
  } catch {
    // Without a history everything may have changed, and there is nothing to compare with.
    return false;
  }
}
