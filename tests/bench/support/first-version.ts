import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkOutInto, scriptPathIn } from "../../../scripts/lib/check-out.mjs";
import { root } from "../../../scripts/lib/processes.mjs";

/** What speed is held against. */
export const firstVersion = "ce0ebc1";

/**
 * Measures with a checkout of the first version, which has today's packages and today's programs of measurement, so that only our code
 * differs. `folder` is for whatever else is written. A copy of the project without its history says so and measures nothing.
 */
export async function besideFirstVersion(
  measure: (checkout: string, folder: string) => void | Promise<void>,
): Promise<void> {
  if (spawnSync("git", ["cat-file", "-e", firstVersion], { cwd: root }).status !== 0) {
    console.log(`\nThere is no commit ${firstVersion} here: the comparison with it is left out.`);
    return;
  }
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-bench-"));
  try {
    const checkout = join(folder, "checkout");
    checkOutInto(firstVersion, checkout);
    symlinkSync(join(root, "node_modules"), join(checkout, "node_modules"), "junction");
    cpSync(join(root, "tests/bench/support"), join(checkout, "tests/bench/support"), { recursive: true });
    await measure(checkout, folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A program of a checkout, bundled for Node by that checkout's own tools. */
export function bundleIn(checkout: string, entry: string): string {
  const script = `import { bundleForNode } from "./${scriptPathIn(checkout, "lib/bundle.mjs")}"; console.log(await bundleForNode(process.argv[1]));`;
  return execFileSync(process.execPath, ["--input-type=module", "--eval", script, entry], {
    cwd: checkout,
    encoding: "utf8",
  }).trim();
}

/** Runs the measurements in turns, and gives the least of each figure: others on the machine only add. */
export function leastInTurns<Name extends string>(
  rounds: number,
  measurements: readonly (() => Readonly<Record<Name, number>>)[],
): (measurement: number, figure: Name) => number {
  const found = Array.from({ length: rounds }, () => measurements.map((measure) => measure()));
  return (measurement, figure) => Math.min(...found.map((round) => round[measurement]?.[figure] ?? Number.NaN));
}
