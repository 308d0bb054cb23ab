import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { longTests, testsOfTwoLengths } from "../../scripts/lib/long-tests.mjs";
import { root } from "../../scripts/lib/processes.mjs";
import { projectFiles } from "./project-files.ts";
import { isTest } from "./zones.ts";

const proved = [...longTests, ...testsOfTwoLengths];

test("the lists of what runs with the proofs name tests that are there", () => {
  expect(proved.filter((path) => !projectFiles.includes(path))).toEqual([]);
});

test("a test that has a full length runs with the proofs", () => {
  const asksForLength = (path: string) => /env\W+PLIMSOLL_PROVE/.test(readFileSync(join(root, path), "utf8"));
  expect(projectFiles.filter(isTest).filter(asksForLength)).toSatisfy(
    (paths: readonly string[]) => paths.length > 0 && paths.every((path) => proved.includes(path)),
  );
});
