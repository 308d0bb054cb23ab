import { useLayoutEffect, useState } from "react";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { inkToolOf } from "../ink-tool.ts";
import { InkLayer } from "./ink-layer.tsx";

/**
 * Mounts the drawing tools when one is selected or a stylus approaches a touch screen. They don't load lazily, because
 * the first drag can start at once.
 */
export function InkHost({ frame }: { readonly frame: HTMLElement | null }) {
  const activeTool = useSession((state) => inkToolOf(state.tool));
  const isReadOnly = useIsReadOnly();
  const hasPen = useTouchScreenStylus(frame);
  // The laser pointer doesn't edit the design, so it also works in read-only mode.
  const tool = isReadOnly && activeTool !== "laser" ? null : activeTool;
  if (frame === null || (tool === null && (!hasPen || isReadOnly))) return null;
  return <InkLayer frame={frame} tool={tool} />;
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
