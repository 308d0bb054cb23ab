import { expect, test } from "vitest";
import { applyPlannedDesign } from "#src/core/design/commands/design-commands.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { addView } from "#tests/support/editor/views.ts";

/** The view shows a group with one of its two members. */
function open() {
  const { session, state } = openSession(applyQuickAdd("web -> api\neu-west { api -> postgres }").design);
  const api = [...state().design.nodes.values()].find(({ kind }) => kind === "service");
  addView(session, { name: "API", members: [api?.id ?? ""] });
  return { session, state, main: state().design, api: api?.id ?? "", group: api?.parent ?? "" };
}

test.each(["paste", "duplicate"])("%s copies only the members of a group that the view shows", (action) => {
  const { session, state, main, group } = open();
  session.select([group], []);
  if (action === "paste") session.paste(session.copySelection() ?? "");
  else session.duplicateSelection();
  expect(state().design.nodes.size).toBe(main.nodes.size + 2);
  expect(visibleSubset(state().diagram).nodes.size).toBe(4);
  for (const [id, { position }] of main.nodes) expect(state().design.nodes.get(id)?.position).toEqual(position);
});

test("cutting in a view reports the deletion and offers to undo it", () => {
  const { session, state, main, api } = open();
  session.select([api], []);
  session.removeCutItems();
  expect(state().notice?.text).toContain("Deleted from the design");
  state().notice?.action?.run();
  expect(state().design).toEqual(main);
});

test("a worker's plan has no views, and applying it in a view changes neither layout", () => {
  const { session, state, main } = open();
  const planned = { ...withoutImages(main), nodes: mapValues(main.nodes, (node) => ({ ...node, reason: "Planned" })) };
  expect(planned.views.size).toBe(0);
  session.run("Apply", applyPlannedDesign, { base: main, planned });
  expect(state().design.nodes).toEqual(planned.nodes);
  expect(state().design.views).toEqual(main.views);
});
