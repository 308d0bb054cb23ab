import { useLayoutEffect } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { CanvasTools } from "../canvas-context.ts";

/** A pause this long ends the interrupted text. */
const pauseMs = 3000;

/**
 * Discards the rest of the user's typing if a collaborator deletes the item whose field has the focus. Otherwise, the
 * keys would run shortcuts or start quick add. Call this before the hooks that listen for those keys.
 */
export function useInterruptedTyping({ session, canvas }: CanvasTools, frame: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (frame === null) return;
    const stop = new AbortController();
    const options = { capture: true, signal: stop.signal };
    /** The field that had the focus when an item was deleted. It matters only if the deletion removed it. */
    let interrupted: { readonly field: Element; lastKeyMs: number } | null = null;

    const unsubscribe = session.store.subscribe(({ diagram }, { diagram: before }) => {
      if (diagram === before) return;
      const { renaming } = canvas.getState();
      if (renaming !== null && hasItem(before, renaming) && !hasItem(diagram, renaming))
        canvas.setState({ renaming: null });
      const field = document.activeElement;
      if (field === null || !field.matches("input, textarea") || field.closest("dialog") !== null) return;
      if (diagram.shown?.view.id !== before.shown?.view.id || !hasDeletions(before, diagram)) return;
      interrupted = { field, lastKeyMs: performance.now() };
      requestAnimationFrame(() => {
        if (!field.isConnected) session.notify("info", "The item that you were editing was deleted.");
      });
    });

    function onKeyDown(event: KeyboardEvent): void {
      if (interrupted === null) return;
      const isTyping = event.target === document.body && performance.now() - interrupted.lastKeyMs < pauseMs;
      if (interrupted.field.isConnected || !isTyping || event.key === "Tab") interrupted = null;
      if (interrupted === null || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      interrupted.lastKeyMs = performance.now();
      if (event.key === "Enter" || event.key === "Escape") interrupted = null;
    }

    function onPointerDown(): void {
      interrupted = null;
    }

    window.addEventListener("keydown", onKeyDown, options);
    window.addEventListener("pointerdown", onPointerDown, options);
    return () => {
      unsubscribe();
      stop.abort();
    };
  }, [session, canvas, frame]);
}

const tables = ["nodes", "edges", "annotations", "journeys"] as const;

function hasItem(design: Design, id: string): boolean {
  return tables.some((table) => design[table].has(id));
}

function hasDeletions(before: Design, after: Design): boolean {
  return tables.some(
    (table) => before[table] !== after[table] && [...before[table].keys()].some((id) => !after[table].has(id)),
  );
}
