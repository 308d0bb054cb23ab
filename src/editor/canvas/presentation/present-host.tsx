import { Suspense, useMemo } from "react";
import { allAnnotations } from "#src/core/design/views/view.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { requireContent } from "#src/editor/session/actions.ts";
import { presentationSlice, setPresentation } from "#src/editor/ui-store/canvas-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { useCanvasTools } from "../canvas-context.ts";

const PresentLayer = lazyComponent(async () => (await import("./present-layer.tsx")).PresentLayer, CancelPresentation);

/** Registers the presentation actions and lazily loads presentation mode. */
export function PresentHost() {
  const { session } = useCanvasTools();
  const isPresenting = useUi(presentationSlice, (presentation) => presentation !== null);
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "present",
        name: "Present",
        group: "view",
        shortcuts: ["Alt+Z"],
        keywords: ["slides", "full screen", "show", "zen", "talk"],
        disabledReason: requireContent,
        run: () => setPresentation(session, isPresenting ? null : { slideIndex: 0, visibleIds: null }),
      },
      {
        id: "slides",
        name: "Reorder slides",
        group: "view",
        keywords: ["frames", "list", "sort", "present"],
        disabledReason: ({ design }) =>
          allAnnotations(design).some(({ type }) => type === "frame") ? null : "Add a frame for each slide first.",
        run: () => setPresentation(session, { slideIndex: 0, visibleIds: null, isSlideListOpen: true }),
      },
      {
        id: "present-end",
        name: "Exit presentation",
        group: "view",
        disabledReason: () => (isPresenting ? null : "Presentation mode is off."),
        run: () => setPresentation(session, null),
      },
    ],
    [session, isPresenting],
  );
  useRegisteredActions(actions);
  return isPresenting ? (
    <Suspense fallback={null}>
      <PresentLayer />
    </Suspense>
  ) : null;
}

function CancelPresentation() {
  const { session } = useCanvasTools();
  return <FailedOverlay onClose={() => setPresentation(session, null)} />;
}
