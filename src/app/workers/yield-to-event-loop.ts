const pendingYields: (() => void)[] = [];
const { port1, port2 } = new MessageChannel();
port1.onmessage = () => pendingYields.shift()?.();

/** Lets pending messages run first. Without a delay, it posts a message, because `setTimeout` has a minimum delay. */
export function yieldToEventLoop(afterMs = 0): Promise<void> {
  return new Promise((resolve) => {
    if (afterMs > 0) {
      setTimeout(resolve, afterMs);
      return;
    }
    pendingYields.push(resolve);
    port2.postMessage(null);
  });
}
