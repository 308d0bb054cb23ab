import { useIsAnalyzed, useSession } from "#src/editor/ui-store/use-session.ts";
import { useWhenIdle } from "#src/editor/widgets/preloadable-component.tsx";

/** Preloads code once the browser is idle, the design has components, and its first analysis is done. */
export function usePreload(preload: () => void): void {
  const hasNodes = useSession(({ design }) => design.nodes.size > 0);
  useWhenIdle(useIsAnalyzed() && hasNodes, preload);
}
