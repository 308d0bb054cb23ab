import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { indexReports, strokeStyleOf } from "#src/analysis/appearance/edge-appearance.ts";
import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { nodeName } from "#src/core/design/names.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { hostileDesign, hostileNames, reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { templates } from "../../templates/templates.ts";
import { toFencedBlock, writeMermaid } from "./write.ts";

function open(name: string, text: string): Design {
  const read = openFile(name, new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

/** Lists each component's name, type, group, and count, and each connection's name and mode. */
function outlineOf(design: Design): readonly string[] {
  const index = indexReports(reportOf(design));
  const nodes = [...design.nodes.values()].map((node) => {
    const kind = catalog.get(node.kind);
    const caption =
      kind === undefined || kind.isContainer ? "" : nodeCaption(node, kind, index.nodes.get(node.id)?.instances);
    const count = /^([\d,]+) (?:× |to |instance|node|shard|broker)/.exec(caption)?.[1] ?? "1";
    return `${nodeName(design, node.id)}: ${count} ${node.kind} in ${nodeName(design, node.parent ?? "")}`;
  });
  const edges = [...design.edges.values()].map((edge) => {
    const ends = [edge.source, edge.target].map((id) => nodeName(design, id)).join(" → ");
    return `${ends}: ${edge.name ?? ""} ${strokeStyleOf(edge, index.edges.get(edge.id))}`;
  });
  return [...nodes, ...edges].sort();
}

test.each(sampleOf(templates, 5).map(({ id }) => id))(
  "%s keeps its names, types, counts, and modes through Mermaid",
  async (id) => {
    const design = await templateDesign(id);
    const flowchart = writeMermaid(design, catalog, reportOf(design)) ?? "";
    expect(outlineOf(open("a.md", toFencedBlock(flowchart)))).toEqual(outlineOf(design));
  },
);

test("keeps a description through Mermaid", () => {
  const design = open("a.mmd", 'flowchart LR\na["Orders API<br>Carts, #lt;cache#gt;<br>:8080"] --> Postgres');
  const reopened = open("b.mmd", writeMermaid(design, catalog, null) ?? "");
  expect(reopened.nodes.get("orders-api")).toMatchObject({ kind: "service", description: "Carts, <cache>\n:8080" });
});

test("reads a chart from a version that didn't write types in labels", () => {
  const chart = 'flowchart LR\n%% Exported from Plimsoll\nn0["API<br><small>4 instances</small>"]\nclass n0 service';
  expect(open("a.mmd", chart).nodes.get("api")).toMatchObject({ name: "API", settings: { instances: 4 } });
});

test.each(["[beta] API", "$$x$$ fa:fa-user", "style a:b; c"])("keeps %j with no tag but <br>", (name) => {
  const nodes = new Map([["a", { id: "a", kind: "service", name, description: "[v2]" }]]);
  const edges = new Map([["e", { id: "e", source: "a", target: "a", name, drawnOnly: true }]]);
  const chart = writeMermaid({ ...emptyDesign(), nodes, edges }, catalog, null) ?? "";
  expect(chart).not.toMatch(/<(?!br>)/);
  const imported = open("a.mmd", chart);
  expect([...imported.nodes.values()]).toMatchObject([{ name, description: "[v2]" }]);
  expect([...imported.edges.values()]).toMatchObject([{ name, drawnOnly: true }]);
});

test.each(hostileNames)("the name %j can't break out of its quotes", (name) => {
  const rows = (writeMermaid(hostileDesign(name), catalog, null) ?? "").trimEnd().split("\n");
  expect(rows).toHaveLength(10);
  expect(rows.join("\n")).not.toMatch(/`|%%(?! Exported)/);
  for (const row of rows) expect(row.match(/"/g)?.length ?? 0).toBe(row.includes('"') ? 2 : 0);
});

test("writeMermaid returns null if the flowchart exceeds Mermaid's size limit", () => {
  const design = hostileDesign("API");
  const edges = Array.from(
    { length: 501 },
    (_, at) => [`e${at}`, { id: `e${at}`, source: "user", target: "api" }] as const,
  );
  expect(writeMermaid({ ...design, edges: new Map(edges) }, catalog, null)).toBeNull();
});

test.each([
  ["service", { instances: 3 }, "3 × m7g.large"],
  ["service", { instances: 2, maxInstances: 9 }, "2 to 9 × m7g.large"],
  ["cache", {}, "1 × m7g.large, 80% hit rate"],
  ["consensus-store", { members: 5 }, "5 × m7g.large, 5 members"],
  ["relational-database", { standbys: 1 }, "2 × m7g.large, 1 primary, 1 standby"],
  ["relational-database", { shards: 4, replicasPerShard: 2 }, "4 shards × 2 replicas, 12 × m7g.large"],
])("the caption of a %s with %j names the machine, also after an import", (kindId, settings, caption) => {
  const node = { id: "a", kind: kindId, settings: { ...settings, machine: "m7g.large" } };
  const imported = open(
    "a.mmd",
    writeMermaid({ ...emptyDesign(), nodes: new Map([["a", node]]) }, catalog, null) ?? "",
  );
  const kind = catalog.get(kindId);
  expect([node, ...imported.nodes.values()].map((each) => kind && nodeCaption(each, kind))).toEqual([caption, caption]);
});
