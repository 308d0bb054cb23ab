import { errorCodeOf } from "#src/core/util/result.ts";
import { createProgram } from "./program.ts";
import { reportCliError } from "./report-error.ts";

// A reader such as `head` can close the pipe early, so EPIPE isn't an error.
for (const stream of [process.stdout, process.stderr]) {
  stream.on("error", (error: Error) =>
    process.exit(errorCodeOf(error) === "EPIPE" ? undefined : reportCliError(error)),
  );
}
process.on("uncaughtException", (error) => process.exit(reportCliError(error)));
// Once all output is written, an explicit exit skips freeing the heap.
process.on("beforeExit", () => process.exit());

// Don't await this call. Lazily loaded commands import from this bundle, so a top-level await would deadlock.
createProgram()
  .parseAsync(process.argv)
  .catch((error: unknown) => {
    process.exitCode = reportCliError(error);
  });
