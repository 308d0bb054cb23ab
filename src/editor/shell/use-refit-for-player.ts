import { type RefCallback, useCallback } from "react";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Returns a ref for the simulation player's slot. The diagram is refitted when the player appears or disappears. */
export function useRefitForPlayer(): RefCallback<HTMLElement> {
  const session = useSessionCommands();
  return useCallback(
    (slot) => {
      if (slot === null) return;
      let playerHeight = 0;
      const observer = new ResizeObserver(() => {
        const height = slot.querySelector("[data-player]")?.clientHeight ?? 0;
        if (height !== playerHeight) refitDiagram(session);
        playerHeight = height;
      });
      observer.observe(slot);
      return () => observer.disconnect();
    },
    [session],
  );
}
