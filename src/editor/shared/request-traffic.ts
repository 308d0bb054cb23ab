import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, type Slice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** Prompts for a client's request rate on the canvas. If the design has no client, it adds one first. */
export const promptForRateSlice: Slice<(() => void) | null> = defineSlice<(() => void) | null>(() => null);

/** Returns the client to ask for a request rate, preferably one that calls something. Null if there's no client. */
export function findClient({ nodes, edges }: Design): string | null {
  const clients = [...nodes.values()].filter(({ kind }) => catalog.get(kind)?.role === "source");
  const callers = new Set([...edges.values()].map(({ source }) => source));
  return (clients.find(({ id }) => callers.has(id)) ?? clients[0])?.id ?? null;
}

/** Call this if the user asks for results before the design has traffic. It prompts for a rate or offers a client. */
export function requestTraffic(session: Session): void {
  const { design, saveState } = session.store.getState();
  const prompt = uiStore(session).get(promptForRateSlice);
  if (prompt === null || saveState.state === "read-only") session.notify("info", "This design has no request rate.");
  else if (findClient(design) !== null) prompt();
  else session.notify("info", "Metrics need a client that sends requests.", { label: "Add client", run: prompt });
}
