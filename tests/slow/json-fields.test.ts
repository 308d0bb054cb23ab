import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { compare, readDesign } from "#src/api/api.ts";
import { type DocumentedFields, emittedPaths, readDocumentedFields } from "../support/documented-fields.ts";
import { commandCases, inputFiles, overBudgetResults } from "../support/json-cases.ts";
import { runCli } from "../support/run-cli.ts";
import { runInProcess } from "../support/run-in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-json-"));
const toArgs = (command: string): string[] =>
  [...command.split(" "), "--json"].map((word) => (word in inputFiles ? join(folder, word) : word));

let documented: DocumentedFields;
const emitted = new Set<string>();

/** Assigns each top-level field to its type, because a result can combine two types. */
function record(typeNames: readonly string[], result: object): void {
  const paths = new Set(documented.pathsByField.flat());
  for (const [key, value] of Object.entries(result)) {
    const owner = typeNames.find((name) => paths.has(`${name}.${key}`)) ?? typeNames.join(" & ");
    for (const path of emittedPaths({ [key]: value }, owner, documented.openPaths)) emitted.add(path);
  }
}

beforeAll(async () => {
  for (const [name, content] of Object.entries(inputFiles)) writeFileSync(join(folder, name), content);
  documented = readDocumentedFields([...commandCases.flatMap(({ types }) => types), "Comparison"]);
  for (const { types, commands } of commandCases) {
    for (const command of commands) {
      const { stdout, stderr } = await runInProcess(toArgs(command));
      if (stdout === "") throw new Error(`${command}: ${stderr}`);
      record(types, JSON.parse(stdout));
    }
  }
  const proposed = readDesign(inputFiles["market.line.txt"]);
  record(["Comparison"], compare(proposed, proposed, { proposal: "Add cache" }));
  for (const [type, result] of overBudgetResults()) record([type], result);
}, 600_000);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("every emitted field is documented", () => {
  expect([...emitted.difference(new Set(documented.pathsByField.flat()))]).toEqual([]);
});

test("every documented field is emitted", () => {
  const missing = documented.pathsByField.filter((paths) => !paths.some((path) => emitted.has(path)));
  expect(missing.map(([path]) => path)).toEqual([]);
});

test.each([
  "analyze strained.line.txt",
  "what-if backlog.line.txt --spike 3",
  "plan overloaded.line.txt --steps --load 3",
  "simulate backlog.line.txt --seconds 5",
])("%s prints the same bytes in another process", async (command) => {
  const { stdout } = await runInProcess(toArgs(command));
  expect(JSON.parse(stdout).version).toBe(1);
  expect(runCli(toArgs(command)).stdout).toBe(stdout);
});
