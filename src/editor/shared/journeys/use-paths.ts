import { useEffect } from "react";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Keeps a journey's paths computed while the caller is mounted. Does nothing if `journey` is null. */
export function usePaths(journey: string | null): void {
  const session = useSessionCommands();
  useEffect(() => (journey === null ? undefined : session.subscribeToPaths(journey)), [session, journey]);
}
