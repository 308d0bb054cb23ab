import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bench, describe } from "vitest";
import { reportContextOf } from "#src/api/results.ts";
import { limits } from "#src/core/design/limits.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";
import { chain, gateway, ladder, loop, mesh, nesting } from "../support/extreme-designs.ts";
import { designOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, once, printRows } from "./support/ratios.ts";

const MAX_SECONDS = 3;
const MAX_MEGABYTES = 500;
/** This timeout only catches hangs. */
const TIMEOUT_MS = 600_000;
const UNUSABLE_INPUT = 2;

const smallInputs: Readonly<Record<string, string>> = {
  "12 services that all call each other": mesh(12),
  "12 services that call all later ones": ladder(12, 12),
  "60 services that call the next two": ladder(60, 2),
  "a loop with gain 0.999999": loop(0.999999),
  "1,000,000 users": chain(3, { journey: { users: limits.users, thinkTimeMs: 0 } }),
  "17 services with SLOs": chain(17, { journey: { ratePerSecond: 10, latencyTargets: [{ percentile: 99, ms: 5 }] } }),
};
const largeInputs: Readonly<Record<string, string>> = {
  "a chain of 1,000 services": chain(1000),
  "a gateway with 130 routes": gateway(130),
};

/**
 * Code that makes the CLI print its resource usage on exit. With STOP_AT_PROGRESS, it exits at the first progress line.
 */
const usageHook = `
  const print = () => writeSync(2, "\\nUSAGE " + JSON.stringify(process.resourceUsage()) + "\\n");
  const write = process.stderr.write.bind(process.stderr);
  process.stderr.write = (text, ...rest) =>
    String(text).startsWith("Simulating: ") && process.env.STOP_AT_PROGRESS ? process.exit(0) : write(text, ...rest);
  process.on("exit", print);
  import { writeSync } from "node:fs";`;

/** A small launcher process starts the command, because a child process inherits its parent's peak memory usage. */
const launcher = `
  const options = { stdio: "inherit", timeout: ${TIMEOUT_MS} };
  process.exitCode = require("node:child_process").spawnSync(process.execPath, process.argv.slice(1), options).status ?? 1;`;

interface Usage {
  readonly status: number | null;
  readonly seconds: number;
  readonly megabytes: number;
}

async function run(text: string, [command = "", ...rest]: readonly string[], stopsAtProgress = false): Promise<Usage> {
  const program = await bundleForNode("src/cli/main.ts");
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-bench-"));
  try {
    writeFileSync(join(folder, "design.json"), text);
    const hook = `data:text/javascript,${encodeURIComponent(usageHook)}`;
    const child = spawn(
      process.execPath,
      ["-e", launcher, "--", "--import", hook, program, command, "design.json", ...rest],
      {
        cwd: folder,
        env: { ...process.env, STOP_AT_PROGRESS: stopsAtProgress ? "1" : "" },
        stdio: ["ignore", "ignore", "pipe"],
      },
    );
    let stderr = "";
    child.stderr.on("data", (chunk) => {
      stderr += chunk;
    });
    const status = await new Promise<number | null>((resolve) => child.on("close", resolve));
    // The simulator and the Mermaid export may reject a design. Mermaid export has its own size limit.
    const isRejected = (command === "simulate" || rest.includes("out.mmd")) && status === UNUSABLE_INPUT;
    if (status !== 0 && !isRejected) throw new Error(`${command} exited with ${status}: ${stderr}`);
    const { userCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(stderr.split("USAGE ")[1] ?? "");
    return { status, seconds: userCPUTime / 1e6, megabytes: maxRSS / 1024 };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function writeReport(text: string): Promise<void> {
  await writeHtml(buildReport(reportContextOf(designOf(text), { date: "2026-01-01" })));
}

function print(title: string, rows: ReadonlyMap<string, Usage>): void {
  const cells = [...rows].map(([name, { status, seconds, megabytes }]) => [name, String(status), seconds, megabytes]);
  printRows(title, [["", "exit status", "user CPU seconds", "MB"], ...cells]);
}

describe("extreme designs", () => {
  bench(
    "analyze returns a result, and simulate returns a result, shows progress, or rejects the design",
    measuredOnce(async () => {
      const rows = new Map<string, Usage>();
      for (const [name, text] of Object.entries({ ...smallInputs, ...largeInputs }))
        rows.set(`analyze ${name}`, await run(text, ["analyze", "--json"]));
      for (const [name, text] of Object.entries(smallInputs))
        rows.set(`simulate ${name}`, await run(text, ["simulate"], true));
      print("first output", rows);
      for (const [name, { seconds, megabytes }] of rows) {
        assertRatio(`${name}, user CPU seconds`, seconds, MAX_SECONDS);
        assertRatio(`${name}, MB`, megabytes, MAX_MEGABYTES);
      }
    }),
    once,
  );

  bench(
    "no command overflows the stack at the component limit",
    measuredOnce(async () => {
      const deepest = { chain: chain(limits.nodes - 1), nesting: nesting(limits.nodes - 2) };
      const commands = [
        ["analyze", "--json"],
        ["simulate", "--seconds", "1", "--replications", "2"],
        ["render", "--out", "out.svg"],
        ...["line.txt", "mmd", "drawio", "excalidraw", "dsl", "compose.yaml"].map((to) => ["convert", `out.${to}`]),
      ];
      const rows = new Map<string, Usage>();
      for (const [name, text] of Object.entries(deepest))
        for (const command of commands) rows.set(`${name}: ${command.join(" ")}`, await run(text, command));
      print("5,000 components", rows);
      for (const text of Object.values(deepest)) await writeReport(text);
    }),
    once,
  );
});
