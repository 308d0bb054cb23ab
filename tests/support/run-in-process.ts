import { vi } from "vitest";
import { createProgram } from "#src/cli/program.ts";
import { reportCliError } from "#src/cli/report-error.ts";

export interface CommandResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/**
 * Runs a CLI command without the second that a new process needs to warm up. Use `runCli` to test standard input, the
 * working directory, the environment, signals, or determinism.
 */
export async function runInProcess(args: readonly string[]): Promise<CommandResult> {
  const output = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((chunk) => {
      output[stream] += Buffer.from(chunk).toString();
      return true;
    }),
  );
  try {
    await createProgram().parseAsync(args, { from: "user" });
    return { status: Number(process.exitCode ?? 0), ...output };
  } catch (error) {
    const status = reportCliError(error);
    return { status, ...output };
  } finally {
    process.exitCode = 0;
    for (const spy of spies) spy.mockRestore();
  }
}
