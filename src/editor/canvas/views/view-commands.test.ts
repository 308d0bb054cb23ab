import { expect, test } from "vitest";
import { setLink } from "#src/core/design/commands/set-link.ts";
import type { Design } from "#src/core/design/document.ts";
import { type View, visibleSubset } from "#src/core/design/views/view.ts";
import { findById, indexById } from "#src/core/util/collections.ts";
import { sessionActions } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { groupedShop } from "#tests/support/design/grouped-shop.ts";
import { followSession, openSession } from "#tests/support/editor/session.ts";
import { parseDesign } from "#tests/support/editor/views.ts";
import { addToView, removeFromView, saveView, setViews } from "./view-commands.ts";

const view: View = {
  id: "entry",
  members: ["shoppers", "gateway"],
  annotations: [{ id: "tip", type: "text", text: "TLS", position: { x: 0, y: -200 } }],
};
const shop: Design = { ...parseDesign(JSON.stringify(groupedShop)), views: indexById([view]) };
const shownIds = (session: Session) => [...visibleSubset(session.getDiagram()).nodes.keys()];

function openEntry(session = openSession(shop).session): Session {
  session.openView(view);
  return session;
}

test("removes a component and deletes an annotation as one undo step", () => {
  const session = openEntry();
  removeFromView(session, ["gateway", "tip"]);
  expect(shownIds(session)).toEqual(["shoppers"]);
  expect(session.getDiagram().annotations.size).toBe(0);
  expect(session.getDesign().nodes.has("gateway")).toBe(true);
  session.undo();
  expect(session.getDesign().views).toEqual(shop.views);
});

test("offers to delete a removed component from the design", () => {
  const session = openEntry();
  removeFromView(session, ["gateway"]);
  session.store.getState().notice?.action?.run();
  expect(session.getDesign().nodes.has("gateway")).toBe(false);
});

test("adds to an unsaved copy if the design is read-only", () => {
  const session = openEntry(followSession(shop, "Read-only").session);
  addToView(session, ["mail"]);
  expect(shownIds(session)).toEqual(["shoppers", "gateway", "mail"]);
  expect(session.getDesign().views).toEqual(shop.views);
});

test("selects only the shown items, and disables Delete selection for them", () => {
  const session = openEntry();
  const actions = sessionActions(session);
  findById(actions, "select-all")?.run();
  const state = session.store.getState();
  expect([...state.selectedNodes, ...state.selectedEdges]).toEqual(["shoppers", "gateway", "tip", "visit"]);
  expect(findById(actions, "delete")?.disabledReason?.(state)).toContain("Remove from view");
});

test("rejects a view beyond the limit", () => {
  const views = indexById(Array.from({ length: 100 }, (_, index) => ({ id: `view-${index}` })));
  const { session } = openSession({ ...shop, views });
  saveView(session, "Add view", view);
  expect(session.getDesign().views.size).toBe(100);
  expect(session.store.getState().notice?.text).toContain("at most 100 views");
});

test("deleting a view removes the links to it, and undo restores them", () => {
  const { session } = openSession(shop);
  const linkOf = (id: string) => session.getDesign().nodes.get(id)?.link;
  session.runOrNotify("Set link", setLink, { id: "gateway", link: "view:entry" });
  session.runOrNotify("Set link", setLink, { id: "mail", link: "https://example.com" });
  setViews(session, "Delete view", new Map());
  expect([linkOf("gateway"), linkOf("mail")]).toEqual([undefined, "https://example.com"]);
  session.undo();
  expect(linkOf("gateway")).toBe("view:entry");
});
