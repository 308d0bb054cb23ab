import { describe, expect, test } from "vitest";
import { design } from "#tests/support/design/sample-designs.ts";
import type { Design } from "./document.ts";
import { nextId, toIdSlug } from "./ids.ts";
import {
  absolutePosition,
  ancestorsOf,
  childrenOf,
  descendantsOf,
  edgesFrom,
  edgesTo,
  needsLayout,
} from "./queries.ts";

const shop = design("client 100/s -> api -> cache", "api -> db", "zone: cache db", "region: zone");
const ids = (items: readonly { readonly id: string }[]) => items.map((item) => item.id);

describe("queries", () => {
  test("lists children, descendants, and ancestors in file order", () => {
    expect(ids(childrenOf(shop, null))).toEqual(["client", "api", "region"]);
    expect(ids(childrenOf(shop, "zone"))).toEqual(["cache", "db"]);
    expect(descendantsOf(shop, "region")).toEqual(["zone", "cache", "db"]);
    expect(ancestorsOf(shop, "cache")).toEqual(["zone", "region"]);
  });

  test("lists a node's edges and journeys", () => {
    expect(ids(edgesFrom(shop, "api"))).toEqual(["e2", "e3"]);
    expect(ids(edgesTo(shop, "api"))).toEqual(["e1"]);
  });

  test("absolutePosition sums the ancestors' positions, or returns null if one is missing", () => {
    expect(absolutePosition(shop, "cache")).toEqual({ x: 1100, y: 0 });
    expect(absolutePosition(shop, "nowhere")).toBeNull();
    expect(needsLayout(shop)).toBe(false);
    const unplaced: Design = { ...shop, nodes: new Map(shop.nodes).set("zone", { id: "zone", kind: "zone" }) };
    expect(absolutePosition(unplaced, "cache")).toBeNull();
    expect(needsLayout(unplaced)).toBe(true);
  });
});

describe("IDs", () => {
  test("nextId returns a readable ID that's unused in every table and isn't reserved", () => {
    expect(nextId(shop, "service")).toBe("service");
    expect(nextId(shop, "api")).toBe("api-2");
    expect(nextId(shop, "e1")).toBe("e1-2");
    expect(nextId(shop, "api", new Set(["api-2"]))).toBe("api-3");
  });

  test.each([
    ["Orders DB", "orders-db"],
    ["  ", "item"],
    ["Überweisung", "berweisung"],
    ["__proto__", "item"],
    ["x".repeat(80), "x".repeat(48)],
  ])("toIdSlug converts %j to %j", (text, slug) => {
    expect(toIdSlug(text)).toBe(slug);
  });
});
