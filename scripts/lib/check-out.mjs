import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { root } from "./processes.mjs";

/**
 * Writes a commit's files to a new folder without changing this working tree or its index, and provides the packages in
 * its lockfile.
 * @param {string} commit
 * @param {string} folder
 */
export function checkOutInto(commit, folder) {
  const env = { ...process.env, GIT_INDEX_FILE: `${folder}.index` };
  const git = (/** @type {string[]} */ ...args) => execFileSync("git", args, { cwd: root, env, stdio: "pipe" });
  git("read-tree", `${commit}^{commit}`);
  git("checkout-index", "--all", `--prefix=${folder}/`);
  rmSync(env.GIT_INDEX_FILE);

  const [ours, theirs] = [root, folder].map((checkout) => readFileSync(join(checkout, "package-lock.json"), "utf8"));
  if (ours === theirs) symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
  else execFileSync(process.execPath, ["scripts/install.mjs"], { cwd: folder, stdio: ["ignore", 2, 2] });
}
