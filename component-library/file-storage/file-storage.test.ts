import { expect, test } from "vitest";
import { storageRuleCases } from "#tests/models/rules/storage-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import files from "./definition.ts";

test("a write takes 2.2 times the work of a read and 1.7 ms longer", () => {
  expect(recordVisit(files, {})).toBe("serve(calls in order)");
  expect(recordVisit(files, {}, { operation: "write" })).toBe(
    "serve(pause of 1.7 ms then calls in order then replicate) at 2.2 times the work",
  );
});

test("105 MB/s limits 128 KiB operations to 800/s, regardless of the IOPS limit", () => {
  expect(files.serving({ throughputBytesPerSecond: 104_857_600 })?.capacityPerSecond).toBe(800);
  expect(files.serving({})?.capacityPerSecond).toBe(55_000);
});

testRules("file-storage", storageRuleCases("file-storage", { writeWork: 1, extraWriteMs: 0 }));
