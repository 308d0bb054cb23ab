import type { SessionState } from "./session.ts";

/** Returns true if a live simulation is running or paused, so that failures can be injected. */
export function hasLiveSimulation({ simulation: { current } }: SessionState): boolean {
  return (
    current !== null &&
    current.config.mode.type === "watch" &&
    (current.state === "running" || current.state === "paused")
  );
}
