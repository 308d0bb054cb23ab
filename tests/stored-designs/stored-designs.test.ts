import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { required } from "#src/core/util/required.ts";
import { listBackupInterviews, openBackup } from "#src/features/backup/model/read-backup.ts";
import { readGoals } from "#src/features/interview/model/goals/goals.ts";
import { readRecording } from "#src/features/interview/model/reading/read-recording.ts";
import { printRecording } from "#src/features/interview/model/recording/recording.ts";

const names = readdirSync(new URL(".", import.meta.url)).filter((name) => name.endsWith(".plimsoll.json"));
const textOf = (name: string) => readFileSync(new URL(name, import.meta.url), "utf8");

describe("frozen design files from earlier releases", () => {
  test("at least two files exist", () => {
    expect(names.length).toBeGreaterThanOrEqual(2);
  });

  test.each(names)("%s parses and round-trips through printing", (name) => {
    const read = readDesignFile(textOf(name), kindDirectory);
    if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
    const printed = printDesignFile(read.value);
    expect(readDesignFile(printed, kindDirectory)).toEqual(read);
    // The upgrade adds checksums, and drops a guessed timeout. It changes nothing else in these files.
    const changedKeys = ["guessChecksums", "visibilityTimeoutMs"];
    const parse = (text: string) => JSON.parse(text, (key, value) => (changedKeys.includes(key) ? undefined : value));
    expect(parse(printed)).toEqual({ name: "Untitled design", ...parse(textOf(name)), version: 2 });
  });

  test("a stored proposal applies", () => {
    const read = readDesignFile(textOf("v1-with-proposals.plimsoll.json"), kindDirectory);
    if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
    const { design, skipped } = applyProposal(read.value, required(read.value.proposals.get("add-cache"), "it"));
    expect([...design.nodes.keys()]).toEqual(["web", "api", "db", "cache"]);
    expect([...design.edges.keys()]).toEqual(["visit", "lookup", "query"]);
    expect(design.nodes.get("api")).toMatchObject({ name: "Storefront", settings: { instances: 2 } });
    expect([design.requirements, skipped.length]).toEqual([{ zones: 2 }, 2]);
  });

  test("nodes and edges keep their file order", () => {
    const read = readDesignFile(textOf("v1-url-shortener.plimsoll.json"), kindDirectory);
    if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
    expect([...read.value.nodes.keys()]).toEqual(["browser", "zone-a", "api", "cache", "db.primary"]);
    expect([...read.value.edges.keys()]).toEqual(["e1", "e2", "e3"]);
  });
});

test.each(["v1-short-links", "v2-pastebin"])("the frozen recording %s is the same after it's saved", (name) => {
  const read = readRecording(textOf(`${name}.plimsoll-interview.json`));
  if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
  expect(readRecording(printRecording(read.value))).toEqual(read);
});

test("the frozen backup has its goal, and its running interview refers to one of its designs", () => {
  const bytes = readFileSync(new URL("v1-goal-and-running-interview.plimsoll-backup.zip", import.meta.url));
  const opened = openBackup(bytes, kindDirectory);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem, null, 2));
  const designs = new Map(
    opened.value.map(({ name, goals, read }) => {
      const design = read();
      return [name, { id: design.ok ? design.value.id : null, goals: readGoals(JSON.stringify(goals)) }];
    }),
  );
  expect(designs.get("Untitled design")).toEqual({ id: expect.any(String), goals: [{ type: "carries", amount: 10 }] });
  const [interview] = listBackupInterviews(bytes);
  expect(interview?.running?.design).toBe(designs.get("URL shortener")?.id ?? "missing");
  expect(Math.floor((interview?.running?.elapsedMs ?? 0) / 60_000)).toBe(6);
  expect(readRecording(interview?.text() ?? "").ok).toBe(true);
});
