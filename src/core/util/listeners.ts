/** Returns a function that removes the listener. */
export function addListener<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

export function callAll(functions: Iterable<() => void>): void {
  for (const call of functions) call();
}
