import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { compareGuarantees, type GuaranteeChange } from "./compare-guarantees.ts";
import { productKey } from "./product-facts.ts";
import { storeNeeds } from "./store-needs.ts";

export interface LostGuarantee extends GuaranteeChange {
  /** The component's name in the earlier design. */
  readonly component: string;
}

/** Lists the guarantees that components lose because their product or type changes, or because they're replaced. */
export function findLostGuarantees(
  { design: before, report }: { readonly design: Design; readonly report: AnalysisReport | null },
  after: Design,
  catalog: Catalog,
): readonly LostGuarantee[] {
  function keyOf(node: DesignNode): string | undefined {
    const kind = catalog.get(node.kind);
    return kind && productKey(kind, node);
  }
  return [...before.nodes.values()].flatMap((old) => {
    const next = after.nodes.get(old.id) ?? findReplacement(old, before, after, catalog);
    if (next === undefined || next === old || keyOf(next) === keyOf(old)) return [];
    const needs = report === null ? [] : storeNeeds(before, report, old.id);
    const changes = compareGuarantees(catalog, old, next, needs) ?? [];
    return changes.filter(({ isGained }) => !isGained).map((change) => ({ ...change, component: recordName(old) }));
  });
}

/** Returns the only new component of the same category that one of the removed component's callers uses. */
function findReplacement(removed: DesignNode, before: Design, after: Design, catalog: Catalog): DesignNode | undefined {
  const callersOf = ({ edges }: Design, id: string): readonly string[] =>
    [...edges.values()].filter(({ target }) => target === id).map(({ source }) => source);
  const callers = callersOf(before, removed.id);
  const candidates = [...after.nodes.values()].filter(
    ({ id, kind }) =>
      !before.nodes.has(id) &&
      catalog.get(kind)?.category === catalog.get(removed.kind)?.category &&
      callersOf(after, id).some((caller) => callers.includes(caller)),
  );
  return candidates.length === 1 ? candidates[0] : undefined;
}
