import type { Position } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";

/** Returns the DOM element of a node or an edge, or null if it's outside the viewport. */
function itemElement(id: string): Element | null {
  return document.querySelector(
    `.react-flow__node[data-id="${CSS.escape(id)}"], .react-flow__edge[data-id="${CSS.escape(id)}"]`,
  );
}

const editorsAndPickers = ".react-flow :is(input, textarea), input[role=combobox], [role^=menu]";

/** Focuses a node or an edge after it mounts, unless a picker or an inline editor has opened in the meantime. */
export function focusItem(id: string): void {
  let tries = 0;
  const focused = document.activeElement;
  const attempt = () => {
    const { activeElement } = document;
    if (activeElement !== focused && activeElement?.matches(editorsAndPickers)) return;
    if (activeElement?.matches("input, textarea") && itemIdAt(activeElement) === id) return;
    const element = itemElement(id);
    if (element instanceof HTMLElement || element instanceof SVGElement) element.focus({ preventScroll: true });
    else if (tries++ < 30) requestAnimationFrame(attempt);
  };
  requestAnimationFrame(attempt);
}

/** Reveals a newly selected duplicate, and moves keyboard focus to it. Returns an unsubscribe function. */
export function focusDuplicates(
  { store }: Pick<Session, "store">,
  reveal: (ids: Iterable<string>) => void,
): () => void {
  let previousDesign = store.getState().diagram;
  return store.subscribe(({ diagram, selectedNodes }, before) => {
    if (selectedNodes === before.selectedNodes) return;
    const [first] = selectedNodes;
    const isNew = first !== undefined && !previousDesign.nodes.has(first) && !previousDesign.annotations.has(first);
    previousDesign = diagram;
    if (!isNew) return;
    requestAnimationFrame(() => {
      reveal(selectedNodes);
      const { activeElement } = document;
      // Don't take focus from a field where the user is naming the new item.
      const isEditing = activeElement instanceof HTMLElement && activeElement.matches("input, textarea");
      const focusedId = itemIdAt(activeElement);
      // A clicked item already has focus. Focusing it again would steal focus from a field that fast typing has just
      // opened.
      if (!isEditing && focusedId !== null && focusedId !== first) focusItem(first);
    });
  });
}

/** Returns the ID of the node or edge that contains a DOM target, or null if there isn't one. */
export function itemIdAt(target: EventTarget | null): string | null {
  if (!(target instanceof Element)) return null;
  return target.closest(".react-flow__node, .react-flow__edge")?.getAttribute("data-id") ?? null;
}

/** Returns the ID of the component at a point in client pixels. Ignores containers. */
export function componentIdAt(client: Position): string | null {
  for (const element of document.elementsFromPoint(client.x, client.y)) {
    const id = element.closest(".react-flow__node-component")?.getAttribute("data-id");
    if (id != null) return id;
  }
  return null;
}

export type ClientEvent = Pick<MouseEvent, "clientX" | "clientY">;

export function clientPoint({ clientX, clientY }: ClientEvent): Position {
  return { x: clientX, y: clientY };
}
