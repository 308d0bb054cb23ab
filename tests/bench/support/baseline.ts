import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { checkOutInto, scriptPathIn } from "../../../scripts/lib/check-out.mjs";
import { root } from "../../../scripts/lib/processes.mjs";

export const baselineCommit = "ce0ebc1";

/**
 * The Git blob of an older load-slider-driver.ts (from commit fcac63f1) that works with the baseline commit's module
 * paths and option names.
 */
const baselineDriverBlob = "ec2406ecf4b0";

/**
 * Calls `measure` with a checkout of the baseline commit and a scratch folder. The checkout uses the current packages,
 * so only the project's code differs. Skips the measurement if the repository lacks the commit.
 */
export async function withBaselineCheckout(
  measure: (checkout: string, folder: string) => void | Promise<void>,
): Promise<void> {
  if (spawnSync("git", ["cat-file", "-e", baselineCommit], { cwd: root }).status !== 0) {
    console.log(`\nSkipped the comparison with commit ${baselineCommit} because it isn't in this repository.`);
    return;
  }
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-bench-"));
  try {
    const checkout = join(folder, "checkout");
    checkOutInto(baselineCommit, checkout);
    symlinkSync(join(root, "node_modules"), join(checkout, "node_modules"), "junction");
    const driver = join(checkout, "tests/bench/support/load-slider-driver.ts");
    mkdirSync(dirname(driver), { recursive: true });
    writeFileSync(driver, execFileSync("git", ["cat-file", "blob", baselineDriverBlob], { cwd: root }));
    await measure(checkout, folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Bundles a checkout's entry point for Node.js with that checkout's build scripts. */
export function bundleIn(checkout: string, entry: string): string {
  const script = `import { bundleForNode } from "./${scriptPathIn(checkout, "lib/bundle.mjs")}"; console.log(await bundleForNode(process.argv[1]));`;
  return execFileSync(process.execPath, ["--input-type=module", "--eval", script, entry], {
    cwd: checkout,
    encoding: "utf8",
  }).trim();
}

/** Alternates the measurements and returns the minimum of each metric, because other processes only add time. */
export function measureInterleaved<Name extends string>(
  rounds: number,
  measurements: readonly (() => Readonly<Record<Name, number>>)[],
): (measurement: number, metric: Name) => number {
  const results = Array.from({ length: rounds }, () => measurements.map((measure) => measure()));
  return (measurement, metric) => Math.min(...results.map((round) => round[measurement]?.[metric] ?? Number.NaN));
}
