/** Returns a function that cancels the timer, such as for an effect's cleanup. */
export function startTimer(run: () => void, delayMs: number): () => void {
  const timer = setTimeout(run, delayMs);
  return () => clearTimeout(timer);
}

/** Returns a function that cancels the request. */
export function onNextFrame(run: () => void): () => void {
  const frame = requestAnimationFrame(run);
  return () => cancelAnimationFrame(frame);
}

/** Passes the result of a promise to `run`. Returns a function that cancels the call. */
export function onResolved<Value>(promise: Promise<Value>, run: (value: Value) => void): () => void {
  let isCanceled = false;
  void promise.then((value) => isCanceled || run(value));
  return () => {
    isCanceled = true;
  };
}
