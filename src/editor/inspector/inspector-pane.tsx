import { type JSX, Suspense } from "react";
import { inspectorSizeSlice } from "#src/editor/shared/show-settings.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsAnalyzed, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { preloadableComponent, useWhenIdle } from "#src/editor/widgets/preloadable-component.tsx";
import styles from "./inspector-pane.module.css";
import { type Inspected, useInspected } from "./use-inspected.ts";

const { Component: Inspector, preload } = preloadableComponent<{ readonly inspected: Inspected }>(
  async () => (await import("./inspector.tsx")).Inspector,
);

/** The sheet at the bottom of the analysis pane. It exists only while there's something to inspect. */
export function InspectorPane(): JSX.Element | null {
  const session = useSessionCommands();
  const inspected = useInspected();
  const isOpen = useUi(inspectorSizeSlice) === "open";
  const hasNodes = useSession(({ design }) => design.nodes.size > 0);
  useWhenIdle(useIsAnalyzed() && hasNodes, preload);
  if (inspected === null) return null;
  return (
    <aside className={styles["sheet"]} aria-label="Inspector" data-region="inspector" data-open={isOpen}>
      <button
        type="button"
        className={styles["grip"]}
        aria-label={isOpen ? "Minimize inspector" : "Restore inspector"}
        title={isOpen ? "Minimize inspector" : "Restore inspector"}
        aria-expanded={isOpen}
        onClick={() => uiStore(session).set(inspectorSizeSlice, isOpen ? "minimized" : "open")}
      />
      <Suspense>
        <Inspector inspected={inspected} />
      </Suspense>
    </aside>
  );
}
