import { useCallback } from "react";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";

type Highlight = (nodes: Iterable<string>, edges?: Iterable<string>) => void;

/** Returns a function that selects a report's nodes and edges on the canvas. Replicas select their database. */
export function useHighlight(): Highlight {
  const session = useSessionCommands();
  return useCallback(
    (nodes, edges = []) =>
      session.select(
        [...nodes].map(ownerId),
        [...edges].filter((id) => !isDerivedId(id)),
      ),
    [session],
  );
}
