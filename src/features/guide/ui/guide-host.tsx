import { type ReactNode, Suspense, useEffect, useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import { guidePortSlice } from "#src/editor/ui-store/guide-port.ts";
import { usePublish, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { createGuidePort, guideViewSlice, showGuide } from "./guide-view.ts";

const LazyGuide = lazyComponent(async () => (await import("./guide.tsx")).Guide, GuideLoadError);

interface GuideHostProps {
  /** The right pane's content when the guide is closed. */
  readonly children: ReactNode;
  /** The settings panel, shown below the guide if something is selected. */
  readonly inspector: ReactNode;
  /** Opens a design as a new document. */
  readonly onAdd: (design: Design) => void;
}

/** Shows the guide in the right pane until the user closes it or opens an analysis page. */
export function GuideHost({ children, inspector, onAdd }: GuideHostProps) {
  const view = useUi(guideViewSlice);
  return view === null ? (
    children
  ) : (
    <Suspense>
      <LazyGuide view={view} inspector={inspector} onAdd={onAdd} />
    </Suspense>
  );
}

/**
 * Registers the command that opens the guide, and the API that links to its pages. Stays mounted when the right pane is
 * collapsed.
 */
export function GuideActions() {
  const session = useSessionCommands();
  usePublish(
    guidePortSlice,
    useMemo(() => createGuidePort(session), [session]),
  );
  useRegisteredActions(
    useMemo(
      () => [
        {
          id: "guide",
          name: "System design guide",
          group: "help",
          keywords: ["learn", "concepts", "trade-offs", "which one", "when to use what"],
          run: () => showGuide(session, { page: null }),
        },
      ],
      [session],
    ),
  );
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        if (
          now.requestedPage !== before.requestedPage ||
          (now.explainedMetric !== before.explainedMetric && now.explainedMetric !== null)
        )
          showGuide(session, null);
      }),
    [session],
  );
  useEffect(() => () => showGuide(session, null), [session]);
  return null;
}

function GuideLoadError() {
  const session = useSessionCommands();
  return <FailedOverlay onClose={() => showGuide(session, null)} />;
}
