import { describe, expect, test } from "vitest";
import { editDistance, findClosestMatch } from "./closest-match.ts";

describe("fuzzy matching", () => {
  test.each([
    ["cache", "cache", 0],
    ["cahce", "cache", 1],
    ["cach", "cache", 1],
    ["kitten", "sitting", 3],
    ["", "abc", 3],
  ])("the edit distance between %j and %j is %d", (left, right, distance) => {
    expect(editDistance(left, right)).toBe(distance);
    expect(editDistance(right, left)).toBe(distance);
  });

  test.each([
    ["hitratio", "hitRatio"],
    ["sorce", "source"],
    ["banana", null],
    ["", null],
  ])("the closest match for %j is %j", (word, expected) => {
    expect(findClosestMatch(word, ["source", "hitRatio", "target"])).toBe(expected);
  });
});
