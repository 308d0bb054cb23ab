import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { root } from "../../../scripts/lib/processes.mjs";
import { baselineCommit, bundleBaselineCli, bundleCli } from "./baseline.ts";
import { type Costs, compareCosts } from "./ratios.ts";

const usageHook = `data:text/javascript,process.on("exit", () => console.error("USAGE", JSON.stringify(process.resourceUsage())))`;

/** A small process starts the command, because a child process inherits its parent's peak memory usage. */
const launcher = `process.exitCode = child_process.spawnSync(process.execPath, process.argv.slice(1), { stdio: "inherit" }).status ?? 1`;

const [cli, baselineCli] = [bundleCli(root), await bundleBaselineCli()];

/** Two processes on one core get the same speed, however it varies. Empty if the system has no `taskset`. */
const onOneCore = spawnSync("taskset", ["-c", "0", "true"]).status === 0 ? ["taskset", "-c", "0"] : [];

/** Another command of this checkout, or fixed limits. */
type Target = { readonly line: string; readonly maxRatio: number } | { readonly budget: Costs };

/** Compares a command line with a target or the baseline's CLI, in a folder that has the given texts by file name. */
export async function compareCommands(
  line: string,
  files: Readonly<Record<string, string>> = {},
  target?: Target,
  expectedError?: string,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-bench-"));
  try {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    const prefix = target === undefined ? onOneCore : [];
    const run = (program: string, args: string, error?: string) =>
      measureProcess([...prefix, process.execPath], [program, ...args.split(" ")], folder, error);
    await compareCosts({
      title: line,
      reference: baselineCommit,
      measure: () => run(cli, line, expectedError),
      measureReference: () => run(baselineCli, line),
      isSimultaneous: prefix.length > 0,
      ...(target &&
        ("budget" in target
          ? { reference: "budget", measureReference: () => target.budget, maxRatio: 1 }
          : {
              reference: target.line.replace(/ .*/, ""),
              measureReference: () => run(cli, target.line),
              maxRatio: target.maxRatio,
            })),
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Includes startup and all threads. */
async function measureProcess(
  [executable = "", ...options]: readonly string[],
  command: readonly string[],
  cwd: string,
  expectedError?: string,
): Promise<Costs> {
  const child = spawn(executable, [...options, "--eval", launcher, "--", "--import", usageHook, ...command], {
    cwd,
    // The limits also apply to a first run, which has no cache.
    env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" },
    stdio: ["ignore", "ignore", "pipe"],
  });
  const [stderr, [status]] = await Promise.all([text(child.stderr), once(child, "close")]);
  const isExpected = expectedError === undefined ? status === 0 : status !== 0 && stderr.includes(expectedError);
  if (!isExpected) throw new Error(`${command.join(" ")} exited with ${status}: ${stderr}`);
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(stderr.split("USAGE").at(-1) ?? "");
  return { "CPU time, s": (userCPUTime + systemCPUTime) / 1e6, "peak memory, MB": maxRSS / 1024 };
}
