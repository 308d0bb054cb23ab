import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { analysisOf } from "#src/api/results.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import { indexById } from "#src/core/util/collections.ts";
import { collapseAllSiblings, overlappingItems } from "../support/design/collapsed-siblings.ts";
import { generatedDesigns } from "../support/realistic/realistic-designs.ts";

/** Gives one of the called components three siblings, which generated designs rarely have. */
function withSiblings(design: Design, choice: number): Design {
  const edges = [...design.edges.values()];
  const id = edges[choice % edges.length]?.target;
  const suffixes = ["", "-2", "-3", "-4"];
  const nodes = [...design.nodes.values()].flatMap(({ position: _, ...node }) =>
    node.id === id ? suffixes.map((suffix) => ({ ...node, id: id + suffix, name: node.name + suffix })) : [node],
  );
  const copies = edges.flatMap((edge) => {
    const end = edge.source === id ? "source" : "target";
    return edge[end] === id
      ? suffixes.map((suffix) => ({ ...edge, id: `${edge.id}.${suffix}`, [end]: id + suffix }))
      : [edge];
  });
  return withLayout(inferTraffic({ ...design, nodes: indexById(nodes), edges: indexById(copies) }));
}

/** Another group changes the order of sums. That affects the last digits, and therefore the order of tied rows. */
function metricsOf(design: Design): unknown {
  const report = analysisOf(design);
  const nodes = report.nodes.filter(({ id }) => design.nodes.get(id)?.collapsed !== true);
  return JSON.parse(JSON.stringify({ ...report, nodes }), (_, value: unknown) => {
    if (Array.isArray(value))
      return value.sort((one, other) => JSON.stringify(one).localeCompare(JSON.stringify(other)));
    return typeof value === "number" ? Math.fround(value) : value;
  });
}

test.each(generatedDesigns(12, 14).map((item, index) => ({ ...item, index })))(
  "collapsing siblings changes no guess or metric, and causes no overlap, in $id",
  ({ open, index }) => {
    const before = withSiblings(open(), 3 * index + 2);
    const after = collapseAllSiblings(before);
    expect(after.nodes.size).toBeGreaterThan(before.nodes.size);
    expect(inferTraffic(after)).toEqual(after);
    expect([after, withAllExpanded(after, kindDirectory.isContainer)].flatMap(overlappingItems)).toEqual([]);
    expect(metricsOf(after)).toEqual(metricsOf(before));
  },
);
