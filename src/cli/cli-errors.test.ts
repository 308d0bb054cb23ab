import { expect, it } from "vitest";
import { formatWarningLine } from "./cli-errors.ts";

it("prints a JSON path after a position only if it's below the root", () => {
  const note = { message: "Unknown value.", line: 1, column: 9 };
  expect(formatWarningLine("a.txt", { ...note, path: "$" })).toBe("a.txt:1:9: Unknown value");
  expect(formatWarningLine("a.json", { ...note, path: "$.nodes" })).toBe("a.json:1:9: $.nodes: Unknown value");
});
