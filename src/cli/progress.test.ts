import { afterEach, expect, test, vi } from "vitest";
import { withProgress } from "./progress.ts";

afterEach(() => {
  vi.restoreAllMocks();
});

function logOf(msPerStep: number): readonly string[] {
  let nowMs = 0;
  const lines: string[] = [];
  vi.spyOn(Date, "now").mockImplementation(() => nowMs);
  vi.spyOn(process.stderr, "write").mockImplementation((text) => lines.push(String(text)) > 0);
  function* search() {
    for (let done = 1; done <= 30; done++) {
      nowMs += msPerStep;
      yield { done, total: null };
    }
  }
  withProgress("Designs tried", search());
  return lines;
}

test("a log marks partial counts and ends with the same total on a fast and a slow machine", () => {
  expect(logOf(50)).toEqual(["Designs tried: 20 so far\n", "Designs tried: 30 in total\n"]);
  expect(logOf(250)).toEqual(["Designs tried: 4 so far\n", "Designs tried: 30 in total\n"]);
});

test("a quick task logs nothing", () => {
  expect(logOf(1)).toEqual([]);
});
