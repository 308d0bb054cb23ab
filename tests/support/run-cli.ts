import { type SpawnSyncOptions, spawnSync } from "node:child_process";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";

/**
 * The bundled CLI. Tests run it directly, because scripts/cli.mjs checks the installation and every source file on each start.
 * scripts/command-line.slow.test.ts covers that wrapper.
 */
export const cliPath: string = await bundleForNode("src/cli/main.ts");

export function runCli(args: readonly string[], options: Pick<SpawnSyncOptions, "cwd" | "env" | "input"> = {}) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [cliPath, ...args], {
    ...options,
    encoding: "utf8",
    // The printed component catalog exceeds the default buffer size of 1 MB.
    maxBuffer: 64 * 1024 * 1024,
  });
  return { status, stdout, stderr };
}
