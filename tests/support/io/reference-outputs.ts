import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";

const fixtures = realpathSync(fileURLToPath(new URL("../../import-fixtures", import.meta.url)));

/** Lists the fixture folders of a format, such as "compose/merge". */
export function listFixtures(format: string): string[] {
  const entries = readdirSync(join(fixtures, format), { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => `${format}/${name}`);
}

/** Returns the text of each file in a fixture, by its relative path. */
export function readFixture(fixture: string): Record<string, string> {
  const folder = join(fixtures, fixture);
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name)).sort();
  return Object.fromEntries(
    paths.map((path) => [relative(folder, path).replaceAll(sep, "/"), readFileSync(path, "utf8")]),
  );
}

/**
 * Returns a command's recorded output for a fixture, followed by its live output if the program is on the `PATH`.
 * `PLIMSOLL_RECORD=1` rewrites the recording.
 * @param recording names the recording, if the fixture has several
 */
export function referenceOutputs(
  fixture: string,
  [program, ...args]: readonly [string, ...string[]],
  recording = fixture,
): string[] {
  const [cwd, path] = [join(fixtures, fixture), join(fixtures, `${recording}.recorded.yaml`)];
  const isRecording = process.env["PLIMSOLL_RECORD"] === "1";
  // Compose would interpolate the shell's other variables.
  const { error, status, stdout, stderr } = spawnSync(program, args, {
    cwd,
    env: { PATH: process.env["PATH"] },
    encoding: "utf8",
  });
  if (error !== undefined && !isRecording) return [readFileSync(path, "utf8")];
  if (status !== 0) throw new Error(`${program} failed in ${fixture}: ${error?.message ?? stderr}`);
  const live = stdout.replaceAll(cwd, ".");
  if (isRecording) writeFileSync(path, live);
  return [readFileSync(path, "utf8"), live];
}
