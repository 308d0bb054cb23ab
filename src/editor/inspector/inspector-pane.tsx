import { type JSX, Suspense } from "react";
import { isInspectorHiddenSlice } from "#src/editor/shared/show-settings.ts";
import { usePreload } from "#src/editor/shared/use-preload.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { preloadableComponent } from "#src/editor/widgets/preloadable-component.tsx";
import styles from "./inspector-pane.module.css";
import { useInspected } from "./use-inspected.ts";

const { Component: Inspector, preload } = preloadableComponent(async () => (await import("./inspector.tsx")).Inspector);

/** Fills the analysis pane while there's something to inspect. */
export function InspectorPane(): JSX.Element | null {
  const inspected = useInspected();
  const isHidden = useUi(isInspectorHiddenSlice);
  usePreload(preload);
  if (inspected === null || isHidden) return null;
  return (
    <Suspense>
      <aside ref={keepFocusInPane} className={styles["pane"]} aria-label="Inspector" data-region="inspector">
        <Inspector inspected={inspected} />
      </aside>
    </Suspense>
  );
}

/** If the inspector closes while it has the focus, moves the focus to the view that replaces it. */
function keepFocusInPane(inspector: HTMLElement): () => void {
  const pane = inspector.parentElement?.closest("aside");
  return () => {
    if (!inspector.contains(document.activeElement)) return;
    queueMicrotask(() => {
      if (document.activeElement !== document.body) return;
      pane?.querySelector<HTMLElement>('[role="tab"][aria-selected="true"], header button')?.focus();
    });
  };
}
