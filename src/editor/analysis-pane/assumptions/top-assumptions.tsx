import { Suspense } from "react";
import { useIsAnalyzed, useSession } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";

const AssumptionsPreview = lazyComponent<object>(
  async () => (await import("./assumptions-preview.tsx")).AssumptionsPreview,
);

/** The Assumptions section of the Overview tab. It loads lazily because an empty design doesn't need it. */
export function TopAssumptions() {
  const hasNodes = useSession((state) => state.design.nodes.size > 0);
  const isAnalyzed = useIsAnalyzed();
  return <Suspense>{hasNodes && isAnalyzed ? <AssumptionsPreview /> : null}</Suspense>;
}
