import { describe, expect, it } from "vitest";
import { testKindIds, testKinds } from "#tests/support/design/sample-designs.ts";
import type { Design, Position } from "../document.ts";
import { emptyDesign } from "../empty-design.ts";
import { absolutePosition } from "../queries.ts";
import { dropItems } from "./group-commands.ts";

const container = testKindIds.find((kind) => testKinds.isContainer(kind)) ?? "";

const design: Design = {
  ...emptyDesign("Drop"),
  nodes: new Map([
    ["box", { id: "box", kind: container, position: { x: 100, y: 100 }, size: { width: 400, height: 300 } }],
    ["api", { id: "api", kind: "service", position: { x: 0, y: 0 } }],
  ]),
};

describe("dropItems", () => {
  it("moves an item into a group without changing its absolute position", () => {
    const positions = new Map([["api", { x: 150, y: 160 }]]);
    const outcome = dropItems(design, { positions, ids: ["api"], kinds: testKinds });
    if (!outcome.ok) throw new Error(outcome.problem.message);
    expect(outcome.value.nodes.get("api")).toMatchObject({ parent: "box", position: { x: 50, y: 60 } });
    expect(absolutePosition(outcome.value, "api")).toEqual({ x: 150, y: 160 });
  });

  it("pins a dropped note to the component below its existing notes, and unpins it if dragged away", () => {
    const note = (id: string) => ({ id, type: "note", text: "Once", position: { x: 300, y: 0 } }) as const;
    const withNotes = { ...design, annotations: new Map([note("n1"), note("n2")].map((item) => [item.id, item])) };
    const drop = (before: Design, id: string, at: Position, onto?: string) => {
      const positions = new Map([[id, at]]);
      const outcome = dropItems(before, {
        positions,
        ids: [id],
        kinds: testKinds,
        ...(onto === undefined ? {} : { onto }),
      });
      if (!outcome.ok) throw new Error(outcome.problem.message);
      return outcome.value;
    };
    const pinned = drop(drop(withNotes, "n1", { x: 20, y: 10 }, "api"), "n2", { x: 20, y: 10 }, "api");
    const [first, second] = ["n1", "n2"].map((id) => pinned.annotations.get(id));
    expect([first?.pinnedTo, second?.pinnedTo]).toEqual(["api", "api"]);
    expect(second?.position?.y).toBeGreaterThan(first?.position?.y ?? 0);
    const unpinned = drop(pinned, "n1", { x: 120, y: 120 });
    expect(unpinned.annotations.get("n1")).toMatchObject({ parent: "box", position: { x: 20, y: 20 } });
  });
});
