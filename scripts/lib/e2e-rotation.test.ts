import { expect, test } from "vitest";
import { essentialFiles, filesOfTurn, turnCount } from "./e2e-rotation.mjs";
import { isE2eTest, listTestFiles } from "./test-files.mjs";

const files = listTestFiles().filter(isE2eTest);

test("every essential file exists", () => {
  expect(files).toEqual(expect.arrayContaining(essentialFiles));
});

test("consecutive commits run each essential file every time, and each other file once", () => {
  const runs = Array.from({ length: turnCount }, (_, commit) => filesOfTurn(files, 100 + commit)).flat();
  for (const file of files) {
    const expected = essentialFiles.includes(file) ? turnCount : 1;
    expect(runs.filter((run) => run === file).length, file).toBe(expected);
  }
});
