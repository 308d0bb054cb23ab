import { useMemo } from "react";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";

export type Inspected =
  /** `nodes` also contains annotations. */
  | { readonly type: "selection"; readonly nodes: ReadonlySet<string>; readonly edges: ReadonlySet<string> }
  | { readonly type: "journey"; readonly id: string }
  | { readonly type: "design" };

/** Returns the subject of the inspector, or null if there's none. */
export function useInspected(): Inspected | null {
  const nodes = useSession((state) => state.selectedNodes);
  const edges = useSession((state) => state.selectedEdges);
  const request = useUi(settingsRequestSlice);
  const journeyId = useSession(({ design }) =>
    request?.table === "journeys" && design.journeys.has(request.id) ? request.id : null,
  );
  const isDesign = request?.table === "design";
  return useMemo((): Inspected | null => {
    if (nodes.size + edges.size > 0) return { type: "selection", nodes, edges };
    if (journeyId !== null) return { type: "journey", id: journeyId };
    return isDesign ? { type: "design" } : null;
  }, [nodes, edges, journeyId, isDesign]);
}
