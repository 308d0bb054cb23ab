import { describe, expect, it } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { design } from "#tests/support/design/sample-designs.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const shop: Design = {
  ...design("client 100/s -> api -> cache(hitRatio 0.9)", "zone: api cache"),
  name: "Shop",
  requirements: { dailyActiveUsers: 1000 },
  scenarios: new Map([["rush", { id: "rush", name: "Rush", effects: [{ type: "traffic", amount: 3 }] }]]),
};

describe("pasting", () => {
  it("centers pasted items at the target, and offsets each repeated paste", () => {
    const { session, state } = openSession(designWith("a"));
    session.select(["a"], []);
    const text = session.copySelection() ?? "";
    const target = { center: { x: 5000, y: 3000 }, container: null };
    const positions = [target, target, { ...target, center: { x: 100, y: 100 } }].map((pasteTarget) => {
      session.paste(text, pasteTarget);
      const [id = ""] = state().selectedNodes;
      return absolutePosition(state().design, id);
    });
    expect(positions[0]).toEqual({ x: 5000 - 97, y: 3000 - 38 });
    expect(positions[1]).toEqual({ x: 5032 - 97, y: 3032 - 38 });
    expect(positions[2]).toEqual({ x: 100 - 97, y: 100 - 38 });
  });

  it("pastes into the group at the target without changing the position", () => {
    const positions = new Map([["zone", { x: 400, y: 300 }]]);
    const sizes = new Map([["zone", { width: 800, height: 400 }]]);
    const { session, state } = openSession(withPlacements(shop, { positions, sizes }));
    session.select(["client"], []);
    const center = { x: 700, y: 500 };
    session.paste(session.copySelection() ?? "", { center, container: "zone" });
    const [id = ""] = state().selectedNodes;
    expect(state().design.nodes.get(id)?.parent).toBe("zone");
    expect(absolutePosition(state().design, id)).toEqual({ x: 700 - 97, y: 500 - 38 });
  });

  it("pastes a whole design into an empty one as one undo step", () => {
    const { session, state } = openSession(emptyDesign());
    expect(session.paste(printDesignFile(shop))).toBe(true);
    expect(printDesignFile(state().design)).toBe(printDesignFile(shop));
    expect(state().undoLabel).toBe("Paste Shop");
    session.undo();
    expect(state().design).toEqual(emptyDesign());
  });

  it("adds a whole design's components and traffic to a nonempty one, and reports what it skipped", () => {
    const { session, state } = openSession(shop);
    session.paste(printDesignFile(shop));
    const { nodes, journeys } = state().design;
    expect(nodes.size).toBe(2 * shop.nodes.size);
    expect([...journeys.values()].map(({ source, ratePerSecond }) => [source, ratePerSecond])).toEqual([
      ["client", 100],
      ["client-2", 100],
    ]);
    expect(state().notice?.text).toMatch(/but not its requirements\.$/);
    expect(state().design.scenarios).toEqual(shop.scenarios);
  });

  it("reports the views and proposals that it skipped", () => {
    const { session, state } = openSession(designWith("a"));
    const views = [{ id: "data", name: "Data", members: ["api"] }];
    const proposals = [{ id: "cache", name: "Cache", change: {} }];
    session.paste(JSON.stringify({ ...JSON.parse(printDesignFile(shop)), views, proposals }));
    expect(state().notice?.text).toMatch(/but not its requirements, views, and proposals\.$/);
  });
});

describe("undo labels", () => {
  const undoLabelAfterDelete = (nodes: readonly string[], edges: readonly string[] = []) => {
    const { session, state } = openSession(shop);
    session.select(nodes, edges);
    session.removeSelection();
    return state().undoLabel;
  };

  it("describe everything that a deletion removes", () => {
    const [first = ""] = shop.edges.keys();
    expect(undoLabelAfterDelete(["client"])).toBe("Delete 1 component");
    expect(undoLabelAfterDelete(["zone"])).toBe("Delete zone and 2 components");
    expect(undoLabelAfterDelete(["zone", "api"])).toBe("Delete zone and 2 components");
    expect(undoLabelAfterDelete(["client", "zone"])).toBe("Delete 4 components");
    expect(undoLabelAfterDelete([], [first])).toBe("Delete 1 connection");
    expect(undoLabelAfterDelete(["client"], [first])).toBe("Delete 1 component");
  });
});

it("duplicating by drag places the duplicates at the drop position and selects them", () => {
  const { session, state } = openSession(shop);
  const before = absolutePosition(shop, "api") ?? { x: 0, y: 0 };
  session.select(["api"], []);
  session.duplicateSelection({ by: { x: 400, y: -60 }, container: null });
  expect([...state().selectedNodes]).toEqual(["api-2"]);
  expect(state().design.nodes.get("api-2")?.parent).toBeUndefined();
  expect(absolutePosition(state().design, "api-2")).toEqual({ x: before.x + 400, y: before.y - 60 });
  expect(state().design.edges).toEqual(shop.edges);
});

it("a group grows to contain a duplicate dropped across its border", () => {
  const { session, state } = openSession(shop);
  const size = () => state().design.nodes.get("zone")?.size?.width ?? 0;
  const before = size();
  session.select(["api"], []);
  session.duplicateSelection({ by: { x: -40, y: 0 }, container: "zone" });
  expect(state().design.nodes.get("api-2")?.parent).toBe("zone");
  expect(size()).toBeGreaterThan(before);
});

describe("adding many components to a nonempty design", () => {
  const chain = parseTextSyntax(Array.from({ length: 14 }, (_, index) => `cache ${index + 1}`).join(" -> "));

  it("lays them out without moving existing nodes, in one undo step", () => {
    const { session, state } = openSession(shop);
    session.addFromText(chain);
    expect(state().selectedNodes.size).toBe(14);
    for (const [id, node] of shop.nodes) expect(state().design.nodes.get(id)).toEqual(node);
    const laidOut = state().design;
    session.undo();
    expect(state().design).toEqual(shop);
    session.redo();
    expect(state().design).toEqual(laidOut);
  });
});

it("lays out a sketch that's pasted into an empty design like a file, in one undo step", () => {
  const text = "users -> web api -> order api -> tax api -> tax cache, rate cache";
  const { session, state } = openSession(emptyDesign());
  session.addFromText(parseTextSyntax(text));
  session.undo();
  expect(state().design.nodes.size).toBe(0);
  session.redo();
  expect(state().design.nodes).toEqual(withLayout(sketchFrom(text)).nodes);
});
