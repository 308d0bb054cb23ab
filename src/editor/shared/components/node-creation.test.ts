import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { addConnectedNode, createNode } from "./node-creation.ts";

describe("createNode", () => {
  it("assigns unique IDs and names, with or without a parent", () => {
    const first = createNode(emptyDesign("D"), { kind: "service" }, { x: 1.4, y: 2.6 }, null);
    expect(first).toEqual({ id: "service", kind: "service", name: "Service", position: { x: 1, y: 3 }, guessed: {} });
    const added = addNode(emptyDesign("D"), { node: first, kinds: kindDirectory });
    if (!added.ok) throw new Error(added.problem.message);
    const second = createNode(added.value, { kind: "service" }, { x: 0, y: 0 }, "region");
    expect(second).toMatchObject({ id: "service-2", name: "Service 2", parent: "region" });
  });

  it("creates valid nodes for every kind and preset", () => {
    for (const kind of catalog.values()) {
      for (const preset of [undefined, ...kind.presets.map(({ title }) => title)]) {
        const choice = preset === undefined ? { kind: kind.id } : { kind: kind.id, preset };
        const node = createNode(emptyDesign("D"), choice, { x: 0, y: 0 }, null);
        expect(addNode(emptyDesign("D"), { node, kinds: kindDirectory })).toMatchObject({ ok: true });
        if (preset !== undefined) expect(node.settings).toBeDefined();
      }
    }
  });
});

describe("addConnectedNode", () => {
  it("adds the node and its edge together", () => {
    const node = { id: "api", kind: "service" };
    const added = addNode(emptyDesign("D"), { node, kinds: kindDirectory });
    if (!added.ok) throw new Error(added.problem.message);
    const outcome = addConnectedNode(added.value, { node: { id: "db", kind: "cache" }, source: "api" });
    if (!outcome.ok) throw new Error(outcome.problem.message);
    expect([...outcome.value.edges.values()]).toEqual([{ id: "api-to-db", source: "api", target: "db", guessed: {} }]);
    expect(addConnectedNode(added.value, { node: { id: "db", kind: "cache" }, source: "gone" }).ok).toBe(false);
  });
});

it("stores a chosen product, and leaves a CDN's hit ratio to inference", () => {
  const [design, at, product] = [emptyDesign("D"), { x: 0, y: 0 }, "Azure Data Explorer"];
  const store = createNode(design, { kind: "time-series-database", product }, at, null);
  expect(store).toMatchObject({ name: product, product });
  const proxy = createNode(design, { kind: "cdn", preset: "Azure Front Door" }, at, null);
  expect(userSettings(proxy)).toEqual({ promisedAvailability: 0.9999, vendor: "azure" });
});
