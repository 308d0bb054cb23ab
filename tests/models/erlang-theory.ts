/** Exact formulas for a server pool (Erlang's), implemented independently of the engine. */

/**
 * Returns the probability that a request queues (Erlang C, by the Erlang B recursion). `offered` is arrival rate ×
 * service time.
 */
export function erlangC(servers: number, offered: number): number {
  let blocked = 1;
  for (let k = 1; k <= servers; k++) blocked = (offered * blocked) / (k + offered * blocked);
  const utilization = offered / servers;
  return blocked / (1 - utilization + utilization * blocked);
}

/** Returns a server pool's exact latency percentile (M/M/c), by bisection. */
export function erlangQuantile(servers: number, utilization: number, serviceMs: number, level: number): number {
  const rate = 1 / serviceMs;
  const waiting = erlangC(servers, utilization * servers);
  const drain = servers * rate * (1 - utilization);
  const tail = (ms: number): number => {
    const unqueued = (1 - waiting) * Math.exp(-rate * ms);
    return Math.abs(drain - rate) < 1e-12 * rate
      ? unqueued + waiting * (1 + rate * ms) * Math.exp(-rate * ms)
      : unqueued + (waiting * (drain * Math.exp(-rate * ms) - rate * Math.exp(-drain * ms))) / (drain - rate);
  };
  let low = 0;
  let high = serviceMs;
  while (tail(high) > 1 - level) high *= 2;
  for (let step = 0; step < 200; step++) {
    const middle = (low + high) / 2;
    if (tail(middle) > 1 - level) low = middle;
    else high = middle;
  }
  return high;
}
