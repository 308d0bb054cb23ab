import { CommanderError } from "commander";
import { errorMessageOf } from "#src/core/util/result.ts";
import { exitCodes, InvalidInputError } from "./cli-errors.ts";
import { printToStderr } from "./standard-streams.ts";

/** Prints an error to standard error and returns the matching exit code. */
export function reportCliError(error: unknown): number {
  if (error instanceof InvalidInputError) {
    printToStderr(error.message);
    return exitCodes.unusableInput;
  }
  // Commander also throws for --help and --version, with exit code 0. Any other code means a usage error.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.done : exitCodes.unusableInput;
  const isDebugging = process.env["PLIMSOLL_DEBUG"] === "1";
  const reason = errorMessageOf(error);
  const message = `Internal error: ${reason.replace(/\s+/g, " ")}. This is a bug in Plimsoll, not in your file. Report it to your Plimsoll maintainer with the design${isDebugging ? "" : " and the output from PLIMSOLL_DEBUG=1"}.`;
  const stack = isDebugging && error instanceof Error ? `\n${error.stack ?? ""}` : "";
  printToStderr(message + stack);
  return exitCodes.fault;
}
