type EventMap = DocumentEventMap & WindowEventMap;

/** Adds an event listener and returns a function that removes it. */
export function listen<Type extends keyof EventMap>(
  target: EventTarget,
  type: Type,
  listener: (event: EventMap[Type]) => void,
  options?: AddEventListenerOptions | boolean,
): () => void {
  target.addEventListener(type, listener as EventListener, options);
  return () => target.removeEventListener(type, listener as EventListener, options);
}
