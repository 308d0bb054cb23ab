import { expect, test } from "vitest";
import { readProjectFile, sourceFiles } from "./project-files.ts";

/** These files validate, compare, or store a design, or keep its history on purpose. */
const localWriters = [
  "src/analysis/comparison/find-differences.ts",
  "src/app/collaboration/guest-session.ts",
  "src/cli/compare-environments.ts",
  "src/editor/session/create-session.ts",
  "src/editor/storage/design-records.ts",
  "src/features/backup/model/read-backup.ts",
  "src/features/interview/model/recording/recording.ts",
  "src/io/files/read-files.ts",
  "src/io/formats/drawio/merge-pages.ts",
  "src/io/live-text/restore-items.ts",
];

/** These files write the records of a design that `withEmbeddedDesign` got from `outgoingDesign`. */
const drawingWriters = ["src/io/formats/drawio/write.ts", "src/io/formats/export-canvas.ts"];

test("a design is serialized for others only through outgoingDesign, so deleted text can't leave", () => {
  const writers = sourceFiles.filter((path) => {
    if (path.startsWith("src/core/design/") || path.includes(".test.")) return false;
    const source = readProjectFile(path);
    return /\b(?:printDesignFile|designToValue|printFragment)\b/.test(source) && !source.includes("outgoingDesign(");
  });
  expect(writers.filter((path) => path.startsWith("src/")).sort()).toEqual([...localWriters, ...drawingWriters].sort());
});
