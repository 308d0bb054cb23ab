import { existsSync, readFileSync, statSync } from "node:fs";
import { errorMessageOf } from "#src/core/util/result.ts";
import { updateDesignFile } from "#src/disk/update-design-file.ts";
import { InvalidInputError } from "./cli-errors.ts";
import { STDIO_PATH } from "./standard-streams.ts";
import { writeOutput } from "./write-output.ts";

/** Writes a design file. If that replaces the file that the design was read from, its comments stay. */
export function writeDesign(input: string, output: string, printed: string, force: boolean): void {
  writeOutput(output, contentFor(input, output, printed), force);
}

function contentFor(input: string, output: string, printed: string): Buffer | string {
  try {
    return isSameFile(input, output) ? updateDesignFile(readFileSync(output), printed) : printed;
  } catch (error) {
    throw new InvalidInputError([`${output}: $: ${errorMessageOf(error)}`]);
  }
}

function isSameFile(input: string, output: string): boolean {
  if (![input, output].every((file) => file !== STDIO_PATH && existsSync(file))) return false;
  const source = statSync(input);
  const target = statSync(output);
  return source.isFile() && source.dev === target.dev && source.ino === target.ino;
}
