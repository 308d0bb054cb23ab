import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { diffDesigns } from "../change.ts";
import { changeScopeOf } from "../change-scope.ts";
import { adjustLine } from "./adjust-line.ts";

test("pinning and unpinning segments affects only the diagram", () => {
  const start = design("api -> db");
  const pinned = adjustLine(start, { id: "e1", changes: { route: [{ x: 140 }, { y: -60 }], labelAt: 0.2 }, kinds });
  if (!pinned.ok) throw new Error(pinned.problem.message);
  expect(pinned.value.edges.get("e1")?.route).toEqual([{ x: 140 }, { y: -60 }]);
  expect(changeScopeOf(diffDesigns(start, pinned.value))).toBe("drawing");
  const unpinned = adjustLine(pinned.value, { id: "e1", changes: { route: undefined, labelAt: undefined }, kinds });
  expect(unpinned.ok && unpinned.value).toEqual(start);
});

test("adjustLine rejects a NaN coordinate", () => {
  expect(adjustLine(design("api -> db"), { id: "e1", changes: { route: [{ x: Number.NaN }] }, kinds }).ok).toBe(false);
});
