import { useEffect } from "react";
import { playbackSlice, useIsSimulating, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";

/** The update interval if the user prefers reduced motion. */
const reducedMotionStepMs = 500;

const reducedMotionQuery = "(prefers-reduced-motion: reduce)";

/** Advances the playback in real time while it's visible. */
export function usePlaybackClock(): void {
  const playback = usePlaybackCommands();
  const isShown = useIsSimulating();
  const isMoving = useUi(playbackSlice, (state) => state.isLive || state.isPlaying);
  useEffect(() => {
    if (!isShown || !isMoving) return;
    let lastMs = performance.now();
    const step = () => {
      const nowMs = performance.now();
      // Cap the step, so that playback doesn't jump after the page was hidden.
      playback.advance(Math.min(1000, nowMs - lastMs));
      lastMs = nowMs;
    };
    if (matchMedia(reducedMotionQuery).matches) {
      const timer = setInterval(step, reducedMotionStepMs);
      return () => clearInterval(timer);
    }
    let frame = requestAnimationFrame(function next() {
      step();
      frame = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(frame);
  }, [playback, isShown, isMoving]);
}
