import { Suspense, useLayoutEffect, useState } from "react";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { inkToolOf } from "../ink-tool.ts";

const InkLayer = lazyComponent(async () => (await import("./ink-layer.tsx")).InkLayer, CancelTool);

/** Lazily loads the drawing tools when one is selected or a stylus approaches a touch screen. */
export function InkHost({ frame }: { readonly frame: HTMLElement | null }) {
  const activeTool = useSession((state) => inkToolOf(state.tool));
  const isReadOnly = useIsReadOnly();
  const hasPen = useTouchScreenStylus(frame);
  // The laser pointer doesn't edit the design, so it also works in read-only mode.
  const tool = isReadOnly && activeTool !== "laser" ? null : activeTool;
  if (frame === null || (tool === null && (!hasPen || isReadOnly))) return null;
  return (
    <Suspense fallback={null}>
      <InkLayer frame={frame} tool={tool} />
    </Suspense>
  );
}

/**
 * Detects a stylus on a touch screen, where it draws while fingers move items. Without a touch screen, a stylus acts as
 * a mouse.
 */
function useTouchScreenStylus(frame: HTMLElement | null): boolean {
  const [hasPen, setHasPen] = useState(false);
  useLayoutEffect(() => {
    if (frame === null || hasPen || navigator.maxTouchPoints === 0) return;
    const onPointer = ({ pointerType }: PointerEvent) => pointerType === "pen" && setHasPen(true);
    return listen(frame, "pointerover", onPointer);
  }, [frame, hasPen]);
  return hasPen;
}

function CancelTool() {
  const session = useSessionCommands();
  return <FailedOverlay onClose={() => session.setTool("select")} />;
}
