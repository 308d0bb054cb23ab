import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { checkOutInto } from "../../../scripts/lib/check-out.mjs";
import { findMergeBase } from "../../../scripts/lib/merge-base.mjs";
import { root } from "../../../scripts/lib/processes.mjs";

/** A hash, which `npm run bench -- --baseline COMMIT` sets. */
export const baselineCommit = process.env["PLIMSOLL_BASELINE"] ?? findMergeBase().slice(0, 8);

export async function withBaselineCheckout(use: (checkout: string) => void | Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-bench-"));
  try {
    const checkout = join(folder, "checkout");
    checkOutInto(baselineCommit, checkout);
    await use(checkout);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns the folder of the baseline's production build. */
export function buildBaselineEditor(): Promise<string> {
  return cacheBuild("editor", (checkout) => {
    runNodeIn(checkout, ["node_modules/vite/bin/vite.js", "build"]);
    return join(checkout, "dist");
  });
}

/** Returns the path of the baseline's CLI. */
export async function bundleBaselineCli(): Promise<string> {
  return join(await cacheBuild("cli", (checkout) => dirname(bundleCli(checkout))), "main.mjs");
}

/** Bundles a checkout's CLI with that checkout's build scripts, and returns its path. */
export function bundleCli(checkout: string): string {
  const script = `import { bundleForNode } from "./scripts/lib/bundle.mjs"; console.log(await bundleForNode("src/cli/main.ts"));`;
  return runNodeIn(checkout, ["--input-type=module", "--eval", script]).trim();
}

function runNodeIn(cwd: string, args: readonly string[]): string {
  const env = { ...process.env, NODE_ENV: "production" };
  return execFileSync(process.execPath, args, { cwd, env, encoding: "utf8", stdio: "pipe" });
}

async function cacheBuild(name: string, build: (checkout: string) => string): Promise<string> {
  const folder = join(root, "node_modules", ".cache", "plimsoll", `baseline-${baselineCommit}-${name}`);
  if (existsSync(folder)) return folder;
  await withBaselineCheckout((checkout) => {
    // Copy and then rename, so that an interrupted run leaves no incomplete build.
    cpSync(build(checkout), `${folder}.partial`, { recursive: true });
    renameSync(`${folder}.partial`, folder);
  });
  return folder;
}
