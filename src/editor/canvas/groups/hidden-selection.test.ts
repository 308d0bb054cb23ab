import { expect, test } from "vitest";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { shopDesign } from "#tests/support/design/shop-design.ts";
import { followSession } from "#tests/support/editor/session.ts";
import { findHiddenItems, groupsHiding, visibleSelection } from "./hidden-selection.ts";
import { setGroupsCollapsed } from "./toggle-groups.ts";

const design = shopDesign("orders", "data");
const selecting = (nodes: readonly string[], edges: readonly string[] = []) => ({
  nodes: new Set(nodes),
  edges: new Set(edges),
});

test("finds every collapsed group around a component, a connection, or a pinned note", () => {
  expect(groupsHiding(design, ["db"])).toEqual(["data", "orders"]);
  expect(groupsHiding(design, ["pay"])).toEqual(["orders"]);
  expect(groupsHiding(design, ["why"])).toEqual(["orders"]);
});

test("reveals a member or one of several merged connections, but nothing for Select all", () => {
  expect(findHiddenItems(design, selecting(["db", "mail"], ["pay", "confirm"]))).toEqual(["db", "pay"]);
  expect(findHiddenItems(design, selecting([...design.nodes.keys(), "why"], [...design.edges.keys()]))).toEqual([]);
});

test("selects the card and the whole merged line in place of hidden items", () => {
  expect(visibleSelection(design, selecting(["db", "mail"], ["pay", "write"]))).toEqual(
    selecting(["orders", "mail"], ["add", "pay"]),
  );
});

test("expands a group of a read-only design without changing the design", () => {
  const { session, state } = followSession(design, "This is a recording.");
  const saved = state().design;
  setGroupsCollapsed(session, ["orders", "data"], false);
  expect(displayedDesign(session).nodes).toEqual(shopDesign().nodes);
  expect(state().design).toBe(saved);
  setGroupsCollapsed(session, ["orders", "data"], true);
  expect(displayedDesign(session)).toBe(saved);
});
