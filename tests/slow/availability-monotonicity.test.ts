import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { type CompiledDesign, compileDesign } from "#src/analysis/compile/compile-design.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { outagesOfDesign } from "#src/analysis/compile/results/availability/outages.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { once } from "#src/core/util/once.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";

const rounding = 1e-12;

function compile(design: Design): CompiledDesign {
  const compiled = compileDesign(design, catalog);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problem));
  return compiled.value;
}

const availabilityOf = (design: Design): readonly number[] => outagesOfDesign(compile(design), []).journeyAvailability;

/** Doesn't run inference, so the existing connections keep their settings. */
function withRecords(design: Design, node: DesignNode, edge?: DesignEdge): Design {
  const edges = edge === undefined ? design.edges : new Map(design.edges).set(edge.id, edge);
  return { ...design, nodes: new Map(design.nodes).set(node.id, node), edges };
}

function withCall(design: Design, source: string, target: DesignNode, calls: number): Design {
  // The new call comes last, so that no existing fallback covers it.
  const settings = { condition: "always", mode: "synchronous", calls, order: 99 };
  return withRecords(design, target, { id: "new-call", source, target: target.id, settings });
}

const newDependencies: readonly DesignNode[] = [
  { id: "new-database", kind: "relational-database" },
  { id: "new-shards", kind: "relational-database", settings: { shards: 4, standbys: 1 } },
  { id: "new-provider", kind: "external-api" },
  { id: "new-service", kind: "service" },
];

const cases = [...realisticDesigns, ...generatedDesigns(bySize({ small: 7, full: 100 }))];

describe.each(cases)("availability of $id", ({ open }) => {
  const baseline = once(() => {
    const sized = withAutoSizes(open(), catalog);
    const { resolved } = compile(sized);
    const before = availabilityOf(sized);
    const changesIn = (changed: Design): readonly number[] =>
      availabilityOf(changed).map((after, journey) => after - (before[journey] ?? Number.NaN));
    return { design: sized, resolved, nodes: resolved.nodes.filter(({ node }) => sized.nodes.has(node.id)), changesIn };
  });

  it("never rises if a service gets a hard dependency on a new or shared component", () => {
    const { design, resolved, nodes, changesIn } = baseline();
    const calleesOf = ({ index }: ResolvedNode) => (resolved.outgoing[index] ?? []).map(({ target }) => target.node.id);
    const stores = nodes.filter((node) => node.kind.role === "store" && calleesOf(node).length === 0);
    // A router's new target would take traffic from the existing calls.
    const changes = nodes
      .filter(({ kind }) => kind.role === "server")
      .flatMap((caller, turn) => {
        const shared = stores.map(({ node }) => node).filter(({ id }) => !calleesOf(caller).includes(id));
        const targets = [newDependencies, shared].flatMap((choices) => choices[turn % choices.length] ?? []);
        return targets.flatMap((target) =>
          changesIn(withCall(design, caller.node.id, target, turn % 3 === 2 ? 0.01 : 1)).map((change) => ({
            call: `${caller.node.id} -> ${target.id}`,
            change,
          })),
        );
      });
    expect(changes.filter(({ change }) => !(change <= rounding))).toEqual([]);
    expect(changes.some(({ change }) => change < -rounding)).toBe(true);
  });

  it("never falls if a component gets another standby", () => {
    const { design, nodes, changesIn } = baseline();
    const changes = nodes.flatMap(({ node: { id }, settings: { standbys } }) => {
      const node = design.nodes.get(id);
      if (node === undefined || typeof standbys !== "number") return [];
      const changed = withRecords(design, { ...node, settings: { ...node.settings, standbys: standbys + 1 } });
      return changesIn(changed).map((change) => ({ id, change }));
    });
    expect(changes.filter(({ change }) => !(change >= -rounding))).toEqual([]);
  });
});
