import { expect, test } from "vitest";
import { formatNameList, groupIdenticalNodes } from "./group-identical-nodes.ts";

test.each([
  [["Links 1 of 4", "Links 2 of 4", "Links 3 of 4"], "3 × Links"],
  [["Orders", "Ordinary"], "Orders and Ordinary"],
  [["For products", "For orders"], "For products and For orders"],
  [["API", "API 2"], "2 × API"],
  [["A", "B", "C"], "A, B, and C"],
  [["A", "B", "C", "D", "E 1", "E 2"], "A, B, C, and 3 others"],
  [["DNS", "Links 1 of 2", "Zone A", "Links 2 of 2", "Zone B"], "DNS, 2 × Links, and 2 × Zone"],
  [["Shard", "Shard"], "2 × Shard"],
  [["Alone"], "Alone"],
])("formatNameList formats %j as %s", (names, expected) => {
  expect(formatNameList(names)).toBe(expected);
});

test("groupIdenticalNodes merges components whose metrics match to four digits", () => {
  const rows = [
    { id: "a", name: "Shard 1", use: 0.50001 },
    { id: "b", name: "Shard 2", use: 0.50002 },
    { id: "c", name: "Shard 3", use: 0.7 },
  ];
  expect(groupIdenticalNodes(rows).map(({ name, count }) => [name, count])).toEqual([
    ["2 × Shard", 2],
    ["Shard 3", 1],
  ]);
});
