import { expect, test } from "vitest";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { withShapeGrowth } from "./shape-growth.ts";

test("a shape keeps its growth while the user types, in one undo step", () => {
  const box = { position: { x: 0, y: 0 }, size: { width: 120, height: 120 } };
  const node: DesignNode = { id: "step", kind: "undecided", shape: "ellipse", textSize: "medium", ...box };
  const { session } = openSession({ ...emptyDesign(), nodes: indexById([node]) });
  const current = () => session.store.getState().design.nodes.get("step");
  session.enterField("name");
  for (const name of ["Administrators", "Administrators a"])
    session.run("Edit text", withShapeGrowth(renameNode), { id: "step", name });
  expect(current()?.size?.width).toBeGreaterThan(120);
  session.undo();
  expect(current()).toEqual(node);
});
