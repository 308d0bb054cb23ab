import { catalog } from "#library/catalog.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";

/** Suggests labels for an edge based on the kinds of its source and target. */
export function suggestEdgeLabels(design: Design, { source, target }: DesignEdge): readonly string[] {
  const kindOf = (id: string) => kindOfNode(design, catalog, id);
  const [from, to] = [kindOf(source), kindOf(target)];
  if (to?.role === "broker") return ["publish"];
  if (from?.role === "broker") return ["consume"];
  if (to === undefined) return [];
  if (to.callLabels !== undefined) return to.callLabels;
  if (isStoreRole(to.role)) return ["SELECT", "INSERT"];
  if (to.category === "cache" && to.role === "cache") return ["GET", "SET"];
  return ["GET", "POST", "gRPC"];
}
