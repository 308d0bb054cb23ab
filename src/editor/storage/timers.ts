export function delay(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Settles with the operation, or with `onTimeout` if the operation takes longer than the limit. */
export async function withTimeout<Value>(
  limitMs: number,
  operation: PromiseLike<Value>,
  onTimeout: () => Value,
): Promise<Value> {
  const limit = Promise.withResolvers<void>();
  const timer = setTimeout(limit.resolve, limitMs);
  try {
    return await Promise.race([operation, limit.promise.then(onTimeout)]);
  } finally {
    clearTimeout(timer);
  }
}
