import { describe, expect, it } from "vitest";
import type { ChangeType } from "#src/analysis/comparison/design-change.ts";
import { groupSaves } from "./group-saves.ts";
import type { Version } from "./version-history.ts";

const minute = 60_000;
const noon = new Date(2026, 10, 20, 12).getTime();

interface Save {
  readonly changeType?: ChangeType;
  readonly changeCount?: number;
  readonly name?: string;
  /** Minutes since the previous save. */
  readonly minutesAfter?: number;
}

/** Groups saves, given newest first, into history rows and returns each row's revisions. */
function rows(saves: readonly Save[]): readonly (readonly number[])[] {
  let at = noon;
  const versions = saves.map(({ changeType = "changed", changeCount = 1, name, minutesAfter = 1 }, index): Version => {
    const savedAtMs = at;
    at -= minutesAfter * minute;
    const changes = Array.from({ length: changeCount }, (_, changeIndex) => ({
      changeType,
      text: `${changeIndex}`,
      elementIds: [],
    }));
    return { revision: index, savedAtMs, name: name ?? null, changes, analysis: null, problem: null };
  });
  return groupSaves(versions, noon).map((row) => row.map(({ revision }) => revision));
}

const small = (count: number): readonly Save[] => Array.from({ length: count }, () => ({}));

describe("groupSaves", () => {
  it("groups consecutive small saves, except the two newest and the oldest", () => {
    expect(rows(small(8))).toEqual([[0], [1], [2, 3, 4, 5, 6], [7]]);
    expect(rows(small(5))).toEqual([[0], [1], [2], [3], [4]]);
  });

  it("doesn't group a named save, a deletion, a large change, or saves separated by a pause", () => {
    const between = (save: Save) => rows([...small(5), save, ...small(4)]);
    const ungrouped = [[0], [1], [2, 3, 4], [5], [6, 7, 8], [9]];
    expect(between({ name: "Before the review" })).toEqual(ungrouped);
    expect(between({ changeType: "gone" })).toEqual(ungrouped);
    expect(between({ changeCount: 3 })).toEqual(ungrouped);
    expect(rows([...small(4), { minutesAfter: 30 }, ...small(4)])).toEqual([[0], [1], [2, 3, 4], [5, 6, 7], [8]]);
  });
});
