import { flawRules } from "../evaluation/sketch/find-flaws.ts";
import type { Dimension, QuestionMetricName, SharedRoleId } from "../questions/question.ts";

/** The first two hints for a kind of problem. The question doesn't name the concept. */
export interface Guidance {
  readonly question: string;
  readonly concept: string;
}

const guidance = (question: string, concept: string): Guidance => ({ question, concept });

export const unconnectedGuidance: Guidance = guidance(
  "What receives this request first, and where does the data for its response live?",
  "Every journey needs a route from its client to code that handles the request, and usually on to a data store. Start with the simplest route that works, and scale it afterward.",
);

export const criticalPathGuidance: Guidance = guidance(
  "Which steps does the user have to wait for, and which could happen later or elsewhere?",
  "The critical path is the chain of sync calls behind a response. Each call on it adds latency, and its failure fails the request.",
);

export const dataPathGuidance: Guidance = guidance(
  "Which store gets this data when it's written, and how does it get to the store that this request reads?",
  "Data needs an unbroken chain from its writer to its reader. Either both use one store, or a cache miss, replication, or a worker copies the data.",
);

export const redundancyGuidance: Guidance = guidance(
  "If one machine fails, what in your diagram takes over its work?",
  "A single point of failure is a component with nothing to take over for it. Stateless services need several instances behind a load balancer, and databases need a failover replica.",
);

export const degradationGuidance: Guidance = guidance(
  "If one dependency is completely down, what could users still do?",
  "Graceful degradation keeps the core feature working without a dependency, by using a fallback, cached data, or a queue that holds the work until later.",
);

const capacity = guidance(
  "At peak load, which component gets more requests than it can serve?",
  "The bottleneck sets the max throughput. A stateless service scales with more instances, but a database needs a cache or replicas for reads, and shards for writes.",
);

const latency = guidance(
  "Follow one request from end to end. Where does it spend most of its time?",
  "Latency adds up along sync calls, and grows quickly as a component nears saturation. Remove slow calls from the critical path, or serve the response from closer to the user.",
);

const cost = guidance(
  "Which component costs the most, and does it need all of its capacity?",
  "Cost follows provisioned capacity. Size each component for its peak load plus headroom, and move work to cheaper components.",
);

const retries = guidance(
  "A dependency slows down, and every caller tries again. How much load does it get now?",
  "Retries at several layers multiply into a retry storm. Retry at one layer, with backoff and jitter, and stop with a retry budget or a circuit breaker.",
);

const unneeded = guidance(
  "For each component, which requirement would fail without it?",
  "Every component adds cost, failure modes, and operational work, so each one needs a requirement that justifies it.",
);

const thirdParty = guidance(
  "Which part of this work does another company do for you?",
  "A third-party service is a dependency whose latency, limits, and outages you don't control, so it belongs in the diagram.",
);

/** For a condition that requires a component in this role. */
export const roleGuidance: Readonly<Record<SharedRoleId, Guidance>> = {
  service: guidance(
    "Where does the business logic for this request run?",
    "A stateless service validates requests and owns access to its data, so you can scale it and change it independently.",
  ),
  worker: guidance(
    "Is there work that has to happen, but that the user doesn't need to wait for?",
    "Async processing moves work off the critical path. The request records what to do, and a background worker does it later.",
  ),
  "connection-holder": guidance(
    "How does a client learn about a change as soon as it happens?",
    "A persistent connection, such as a WebSocket or server-sent events, lets the server push updates instead of waiting for a poll.",
  ),
  "load-balancer": guidance(
    "If you run many instances, how does a request find a healthy one?",
    "A load balancer gives clients one address, spreads their requests across instances, and skips instances that fail health checks.",
  ),
  "rate-limiter": guidance(
    "What happens to everyone else if some clients send far more requests than you planned for?",
    "Rate limiting rejects or delays excess requests at the edge, before they use up shared capacity.",
  ),
  "admission-control": guidance(
    "Far more users arrive than you can serve at once. Who gets in?",
    "Admission control lets in only as many users as the system can serve, and makes the rest wait.",
  ),
  "circuit-breaker": guidance(
    "What happens to a caller while its dependency hangs?",
    "A timeout bounds the wait, and a circuit breaker stops calling a failing dependency, so that callers don't run out of threads.",
  ),
  cache: guidance(
    "How many of these requests ask for the same data, and how often does that data change?",
    "A cache serves repeated reads from memory, so that only misses reach the database.",
  ),
  cdn: guidance(
    "Many users in many places fetch the same bytes. Does each request have to reach your servers?",
    "A CDN caches content near users, which cuts both their latency and the load on your origin.",
  ),
  database: guidance(
    "Which data must survive a restart, and where is it written?",
    "A system of record stores data durably. Caches and server memory can lose it at any time.",
  ),
  "replicated-database": guidance(
    "What happens to reads and writes if the machine with the data fails or is too busy?",
    "Replication keeps the data on several machines. Replicas can serve reads, and one can become the primary in a failover.",
  ),
  "partitioned-database": guidance(
    "Do all of the writes and all of the data fit on one machine?",
    "Sharding splits data by key across machines. It scales writes and storage, which replicas can't.",
  ),
  "blob-store": guidance(
    "How large is each item, and is a database row a good place for it?",
    "Object storage holds large files cheaply and durably. The database keeps only their metadata and location.",
  ),
  "search-index": guidance(
    "How do you find the matching records without scanning all of them?",
    "A search index maps terms or locations to records. It's a derived copy that you update from the primary store.",
  ),
  "analytics-store": guidance(
    "What would a query that scans months of data do to the database that serves users?",
    "An analytics or time-series store is built for large scans and aggregates, and keeps them away from user traffic.",
  ),
  "graph-store": guidance(
    "How do you answer a query that follows relationships over several hops?",
    "A graph store keeps each record's relationships next to it, so that a traversal doesn't need a join for each hop.",
  ),
  queue: guidance(
    "Where does work wait if it arrives faster than you can process it, or while its consumer is down?",
    "A durable queue or stream decouples producers from consumers. It absorbs bursts and keeps work until it's acknowledged.",
  ),
  "dead-letter-queue": guidance(
    "What happens to a message that fails every time you process it?",
    "A dead-letter queue sets a message aside after its last attempt, so that it neither blocks other work nor gets lost.",
  ),
  coordinator: guidance(
    "How do all instances agree on one answer, such as who the leader is, while some of them fail?",
    "A coordination service uses consensus to store a small amount of shared state, such as leases, membership, and configuration.",
  ),
  monitor: guidance(
    "If a component silently stops working, what notices?",
    "A monitor checks health or expects heartbeats. It must run separately from the components that it watches.",
  ),
  "third-party": thirdParty,
  "payment-provider": guidance(
    "Who moves the money?",
    "A payment provider charges the card. It's a third party that can be slow or time out, so calls to it need an idempotency key.",
  ),
  "notification-provider": guidance(
    "How do you reach a user who isn't connected to your servers?",
    "A notification provider delivers push, SMS, or email. It's a third party with its own latency and rate limits.",
  ),
  partner: thirdParty,
};

export const metricGuidance: Readonly<Record<QuestionMetricName, Guidance>> = {
  p50Ms: latency,
  p95Ms: latency,
  p99Ms: latency,
  availability: redundancyGuidance,
  answered: capacity,
  maxLoad: capacity,
  loadLimit: capacity,
  utilization: capacity,
  capacityPerSecond: capacity,
  units: redundancyGuidance,
  monthlyCost: cost,
  visits: guidance(
    "Does every one of these requests have to travel all the way to the last component?",
    "Offloading answers a request earlier on its route, such as from a cache or CDN, so that fewer requests reach the components behind it.",
  ),
  lostWrites: guidance(
    "You acknowledge a write, and the primary fails a moment later. Where is that write now?",
    "Async replication acknowledges a write before a replica has it. Sync or quorum replication waits, and trades latency for durability.",
  ),
  drainMs: guidance(
    "After an outage, how fast does the backlog shrink while new work keeps arriving?",
    "Only spare capacity drains a backlog: the drain time is the backlog divided by the consumers' capacity minus the arrival rate.",
  ),
  stampedeCalls: guidance(
    "What happens at the moment when the most popular cache entry expires?",
    "In a cache stampede, every concurrent miss calls the origin. Request coalescing or an early refresh reduces that to one call.",
  ),
};

/** Keyed by the cause of a failed condition, or the ID of a risk rule. */
export const causeGuidance: ReadonlyMap<string, Guidance> = new Map([
  ["overload", capacity],
  [flawRules.unneeded, unneeded],
  [
    flawRules.privateData,
    guidance(
      "Two users send this same request. Should they get the same response?",
      "A CDN serves one cached response to everyone, so it suits only public content. Private data must come from a service that checks who is asking.",
    ),
  ],
  [
    flawRules.severalDatabases,
    guidance(
      "A request's first write succeeds and its second fails. What state is the data in?",
      "Dual writes can't be atomic. Write to one system of record, and update the other stores from its change stream or an outbox.",
    ),
  ],
  [
    flawRules.looseEnd,
    guidance(
      "For each cache, index, and queue: what writes to it, and what reads from it?",
      "Data needs an unbroken chain from its producer to its consumer: a shared store, a cache miss, replication, or a worker.",
    ),
  ],
  ["structure.unneeded-part", unneeded],
  ["structure.unneeded-component", unneeded],
  ["structure.saturated", capacity],
  ["target.latency-missed", latency],
  ["structure.retry-storm", retries],
  ["retries.unstable", retries],
  ["structure.no-rate-limit", roleGuidance["rate-limiter"]],
  [
    "structure.exposed-data-store",
    guidance(
      "What stops a client from reading or changing another user's data?",
      "Clients are untrusted. A service between them and the data store authenticates, authorizes, and validates each request.",
    ),
  ],
  [
    "structure.consistency-mismatch",
    guidance(
      "A user writes a value and reads it right away. Which copy of the data answers?",
      "Caches and async replicas can return stale data. A read that must be current goes to the primary or to a quorum.",
    ),
  ],
  [
    "load-balancer.slow-backend",
    guidance(
      "One instance is slow but still passes its health check. How many requests does it get?",
      "Round robin ignores how busy an instance is. Routing to the least loaded instance sends a slow one less traffic.",
    ),
  ],
]);

/** The fallback for a condition that no other table covers. */
export const dimensionGuidance: Readonly<Record<Dimension, Guidance>> = {
  scope: unneeded,
  numbers: capacity,
  structure: guidance(
    "Walk one request through your diagram. Does every step that the requirements call for have a component?",
    "Each requirement maps to a component that's responsible for it, and each call is either sync or async for a reason.",
  ),
  data: guidance(
    "Where is each piece of data written, and where is it read?",
    "Choose and place a store by its access pattern: the size of the data, the ratio of reads to writes, and how fresh a read must be.",
  ),
  scale: capacity,
  failure: guidance(
    "Which failure would hurt users the most, and what does your design do when it happens?",
    "Fault tolerance combines redundancy, so that something can take over, with isolation, so that one failure doesn't spread.",
  ),
  reasons: cost,
  communication: unneeded,
};
