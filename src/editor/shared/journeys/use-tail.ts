import { useEffect } from "react";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Keeps the slowest 1% of a journey or row computed while the caller is mounted. Does nothing if `id` is null. */
export function useTail(id: string | null): void {
  const session = useSessionCommands();
  useEffect(() => (id === null ? undefined : session.subscribeToTail(id)), [session, id]);
}
