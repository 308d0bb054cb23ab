export function delay(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Settles with the operation, or with `onTimeout` if the operation takes longer than the limit. */
export async function withTimeout<Value>(
  limitMs: number,
  operation: PromiseLike<Value>,
  onTimeout: () => Value,
): Promise<Value> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const limit = new Promise((resolve) => {
    timer = setTimeout(resolve, limitMs);
  });
  try {
    return await Promise.race([operation, limit.then(onTimeout)]);
  } finally {
    clearTimeout(timer);
  }
}
