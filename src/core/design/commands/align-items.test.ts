import * as fc from "fast-check";
import { expect, test } from "vitest";
import { indexById } from "#src/core/util/collections.ts";
import { testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Annotation, Design } from "../document.ts";
import { emptyDesign } from "../empty-design.ts";
import { alignItems, distributeItems } from "./align-items.ts";

/** Creates a note for each span, and an arrow between the first two. */
function notesAt(spans: readonly (readonly [x: number, width: number])[]): Design {
  const notes = spans.map(
    ([x, width], index): Annotation => ({
      id: `n${index}`,
      type: "note",
      position: { x, y: 0 },
      size: { width, height: 80 },
    }),
  );
  const arrow: Annotation = {
    id: "arrow",
    type: "arrow",
    position: { x: 0, y: 0 },
    ends: [{ at: "n0" }, { at: "n1" }],
  };
  return { ...emptyDesign(), annotations: indexById([...notes, arrow]) };
}

function arrange(design: Design, how: "distribute" | "left" | "centre" | "right"): Design {
  const args = { ids: [...design.annotations.keys()], kinds };
  const result =
    how === "distribute" ? distributeItems(design, { ...args, axis: "x" }) : alignItems(design, { ...args, side: how });
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

test("distributing gives equal gaps and ignores an attached arrow", () => {
  const { annotations } = arrange(
    notesAt([
      [0, 100],
      [150, 200],
      [700, 50],
      [800, 100],
    ]),
    "distribute",
  );
  expect([...annotations.values()].map(({ position }) => position?.x)).toEqual([0, 250, 600, 800, 0]);
});

test.each(["distribute", "left", "centre", "right"] as const)("a second %s moves nothing", async (how) => {
  const span = fc.tuple(fc.integer({ min: -900, max: 900 }), fc.integer({ min: 48, max: 600 }));
  await fc.assert(
    fc.property(fc.array(span, { minLength: 3, maxLength: 7 }), (spans) => {
      const once = arrange(notesAt(spans), how);
      expect(arrange(once, how)).toEqual(once);
    }),
    { seed: 1 },
  );
});
