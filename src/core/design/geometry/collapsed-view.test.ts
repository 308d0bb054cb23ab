import { expect, test } from "vitest";
import { design } from "#tests/support/design/sample-designs.ts";
import { collapseLargeDesign, setCollapsed } from "../collapse/set-collapsed.ts";
import type { Annotation, Design } from "../document.ts";
import { collapsedViewOf } from "./collapsed-view.ts";

const isContainer = (kind: string): boolean => kind === "zone" || kind === "region";
const collapse = (before: Design, ...ids: string[]): Design =>
  setCollapsed(before, { ids, isCollapsed: true, isContainer });
const nested = design("client -> api1 -> db", "client -> api2 -> db -> cache", "zone: db", "region: api1 api2 zone");
const linesOf = (collapsed: Design): readonly string[] =>
  [...collapsedViewOf(collapsed).design.edges.values()].map(({ source, target }) => `${source} ${target}`);

test("returns the same design if nothing is collapsed", () => {
  expect(collapsedViewOf(nested).design).toBe(nested);
});

test("merges the connections to hidden members for each pair of cards", () => {
  expect(linesOf(collapse(nested, "region"))).toEqual(["client region", "region cache"]);
  const { merged, shownAs } = collapsedViewOf(collapse(nested, "region"));
  expect(merged.get("e1")?.map(({ target }) => target)).toEqual(["api1", "api2"]);
  expect([shownAs.get("e3"), shownAs.get("e2")]).toEqual(["e1", "region"]);
});

test("shows only the outermost collapsed group", () => {
  expect(linesOf(collapse(nested, "zone"))).toContain("api2 zone");
  const { members, shownAs } = collapsedViewOf(collapse(nested, "zone", "region"));
  expect([...members.keys()]).toEqual(["region"]);
  expect([shownAs.get("zone"), shownAs.get("db")]).toEqual(["region", "region"]);
});

test("hides the members' notes and attaches arrows to the card", () => {
  const position = { x: 0, y: 0 };
  const items: readonly Annotation[] = [
    { id: "inside", type: "note", parent: "region", position },
    { id: "on-member", type: "note", pinnedTo: "db", position },
    { id: "on-group", type: "note", pinnedTo: "region", position },
    { id: "internal", type: "arrow", ends: [{ at: "inside" }, { at: "db" }] },
    { id: "entering", type: "arrow", ends: [{ at: "client" }, { at: "db" }] },
  ];
  const annotated = { ...nested, annotations: new Map(items.map((item) => [item.id, item])) };
  const { annotations } = collapsedViewOf(collapse(annotated, "region")).design;
  expect([...annotations.keys()]).toEqual(["on-group", "entering"]);
  expect(annotations.get("entering")?.ends).toEqual([{ at: "client" }, { at: "region" }]);
});

test("collapses the outermost groups of a large design, except tiny and dominant ones", () => {
  const services = (from: number, count: number) =>
    Array.from({ length: count }, (_, index) => `api${from + index}`).join(" ");
  const collapsedIn = (count: number): readonly string[] => {
    const lines = [`zone1: ${services(0, 20)}`, `zone2: ${services(20, 2)}`, `zone3: ${services(22, count - 22)}`];
    const large = design(...lines, "region1: zone1 zone2 region2", "region2: zone3");
    return [...collapseLargeDesign(large, isContainer).nodes.values()].flatMap(({ id, collapsed }) =>
      collapsed ? [id] : [],
    );
  };
  expect(collapsedIn(40)).toEqual([]);
  expect(collapsedIn(41)).toEqual(["zone1", "region2"]);
});
