import { expect, test } from "vitest";
import { design } from "#tests/support/design/sample-designs.ts";
import { diffDesigns } from "../change.ts";
import { changeScopeOf } from "../change-scope.ts";
import { pinSegments } from "./edge-commands.ts";

test("pinning and unpinning segments affects only the diagram", () => {
  const start = design("api -> db");
  const pinned = pinSegments(start, { id: "e1", route: [{ x: 140 }, { y: -60 }] });
  if (!pinned.ok) throw new Error(pinned.problem.message);
  expect(pinned.value.edges.get("e1")?.route).toEqual([{ x: 140 }, { y: -60 }]);
  expect(changeScopeOf(diffDesigns(start, pinned.value))).toBe("drawing");
  const unpinned = pinSegments(pinned.value, { id: "e1", route: [] });
  expect(unpinned.ok && unpinned.value).toEqual(start);
});

test("pinSegments rejects a NaN coordinate", () => {
  expect(pinSegments(design("api -> db"), { id: "e1", route: [{ x: Number.NaN }] }).ok).toBe(false);
});
