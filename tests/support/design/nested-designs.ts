import * as fc from "fast-check";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";

const titles = [
  "VPC",
  "Availability Zone 1",
  "Payments and billing (PCI scope), owned by the checkout team ".repeat(2),
];
const labels = ["", "", "gRPC", "Reads from and writes to the ledger, over JDBC"];
const index = fc.nat(99);

/**
 * Generates designs without positions that have nested, empty, and collapsed groups, long titles, cycles, and
 * unconnected components. A parent always comes before its members.
 */
export function nestedDesigns(maxNodes: number): fc.Arbitrary<Design> {
  const node = fc.record({ type: fc.nat(11), parent: index, title: fc.constantFrom(...titles) });
  const edge = fc.record({ from: index, to: index, name: fc.constantFrom(...labels), type: fc.nat(7) });
  const parts = fc.tuple(
    fc.array(node, { minLength: 1, maxLength: maxNodes, size: "max" }),
    fc.array(edge, { maxLength: maxNodes, size: "max" }),
  );
  return parts.map(([nodeSpecs, edgeSpecs]): Design => {
    const [groups, cards]: [DesignNode[], DesignNode[]] = [[], []];
    const nodes = nodeSpecs.map(({ type, parent: parentIndex, title }, at): DesignNode => {
      const parent = groups[parentIndex % (groups.length + 1)]?.id;
      const common = { id: `n${at}`, ...(parent !== undefined && { parent }) };
      const made: DesignNode =
        type < 8
          ? { ...common, kind: type === 0 ? "client" : "service" }
          : { ...common, kind: "boundary", name: title.trim(), ...(type === 8 && { collapsed: true }) };
      (type < 8 ? cards : groups).push(made);
      return made;
    });
    const edges = edgeSpecs.flatMap(({ from, to, name, type }, at): readonly DesignEdge[] => {
      const [source, target] = [cards[from % cards.length]?.id, cards[to % cards.length]?.id];
      if (source === undefined || target === undefined) return [];
      return [{ id: `e${at}`, source, target, ...(name !== "" && { name }), ...(type === 0 && { drawnOnly: true }) }];
    });
    return { ...emptyDesign(), nodes: tableOf(nodes), edges: tableOf(edges) };
  });
}

function tableOf<Item extends { readonly id: string }>(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [item.id, item]));
}
