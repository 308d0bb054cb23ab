import type { Lesson } from "../lesson.ts";

export const circuitBreakers: Lesson = {
  id: "circuit-breakers",
  topic: "Circuit breakers and retries",
  title: "An optional feature takes down the page",
  situation:
    "Product pages show recommendations, but can load without them. Each page blocks one of 100 web threads until its calls return. Calls time out after 1 second. For ten minutes, the recommendation service takes 10 seconds instead of 20 ms.",
  design: `Shoppers 400/s read only -> Web (service, x2, concurrency: 50, 2000 rps each, 25 ms, holdsWorkerWhileWaiting: true, queueLimit: 100)
Web -> Products DB (postgres, 5000 rps each)
Web -> Recommendations (service, x2, 1000 rps each, 20 ms): optional, timeout 1s`,
  event: { type: "scenario", effects: [{ type: "slow", target: "recommendations", amount: 500, forMs: 600_000 }] },
  metrics: [{ type: "failed", label: "Failed page loads", atMost: 0.05 }],
  fixes: [
    {
      title: "Retry twice, with backoff",
      edit: "Web -> Recommendations: (retries: 2, backoffMs: 100)",
      why: "Retries help with brief, random errors. Against a service that stays slow, every attempt times out, so each page blocks its thread three times as long, and the struggling service gets more attempts per page.",
    },
    {
      title: "Double the web server's threads",
      edit: "Web (concurrency: 100, 4000 rps each)",
      why: "Threads in use = request rate × time per request. At 400 req/s and a 1-second timeout, the pages need 400 threads, so 200 run out just as 100 did.",
    },
    {
      title: "Add a circuit breaker",
      edit: "Web -> Recommendations: (circuitBreaker: true)",
      why: "Every thread was waiting for a timeout, so none was left for new pages. After enough failures, the breaker opens and fails those calls at once, and pages load without recommendations. It lets a trial call through now and then, and closes when one succeeds.",
    },
  ],
};

export const quorums: Lesson = {
  id: "quorums",
  topic: "Quorums",
  title: "Reads miss the latest write",
  situation:
    "Every cart has a replica on each of N = 3 nodes. A write waits for W = 1 of them, and a read asks R = 1. Reads must see the latest write, and carts must keep working while a node is down.",
  design: `Shoppers (client) -> API (service, x2, 2000 rps each)
API -> Carts (cassandra, x3, replicas: 3, writeQuorum: 1, readQuorum: 1)
journey Add: writes 500/s { Shoppers -> API -> Carts }
journey View: reads 1000/s consistency: strong { Shoppers -> API -> Carts }`,
  event: { type: "scenario", effects: [{ type: "down", target: "carts", amount: 1, forMs: 600_000 }] },
  metrics: [
    { type: "quorumMiss", node: "carts", label: "Possibly stale reads with all nodes up", atMost: 0 },
    { type: "failed", journey: "add", label: "Failed writes with a node down", atMost: 0.01 },
    { type: "failed", journey: "view", label: "Failed reads with a node down", atMost: 0.01 },
  ],
  fixes: [
    {
      title: "Use W = 3 and R = 1",
      edit: "Carts (writeQuorum: 3)",
      why: "Every replica has each confirmed write, so no read is stale. But a write now needs all three nodes, so one failure stops all writes.",
    },
    {
      title: "Use W = 2 and R = 2",
      edit: "Carts (writeQuorum: 2, readQuorum: 2)",
      why: "If W + R is more than the number of replicas, every read asks at least one replica that has the last confirmed write, and the newest value wins. Both need only two of the three nodes, so one can fail. The price is that each request waits for a second replica.",
    },
    {
      title: "Use W = 2 and R = 1",
      edit: "Carts (writeQuorum: 2)",
      why: "A write is safer on two nodes, but a read can still ask the third before the write reaches it. W + R must be more than the number of replicas, and here it's only equal.",
    },
  ],
};
