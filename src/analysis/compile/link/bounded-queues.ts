import type { Limiter, OverflowPolicy, Program, Station } from "#src/core/engine/model/analysis-model.ts";
import { queueCountOf } from "#src/core/engine/model/model-queries.ts";
import { ignoreFailure, sequenceOf } from "../resolve/program-steps.ts";
import type { ResolvedDesign, ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";
import { edgeDeliveryDelayMs } from "./edge-stations.ts";
import { limitsDelivery } from "./rate-limits.ts";

/**
 * A message queue with a size limit and an overflow policy. The analytic model applies the limit to the queue of its
 * single consumer.
 */
interface BoundedQueue {
  readonly edge: ResolvedEdge;
  readonly whenFull: OverflowPolicy;
  /** Total queue slots at the consumer: the message limit minus the consumer's concurrency. */
  readonly slots: number;
}

/** The largest queue limit that the model supports. */
const maxQueueSlots = 1e9;

/**
 * Returns null if the node has no overflow policy, or a reason string if the analytic model can't represent the policy.
 */
export function boundedQueueAt(
  resolved: ResolvedDesign,
  { kind, rawSettings, index }: ResolvedNode,
): BoundedQueue | string | null {
  const {
    whenFull,
    maxMessages = null,
    maxReceives,
  } = (kind.role === "broker" ? kind.messageLog(rawSettings) : null) ?? {};
  const [edge, another] = resolved.outgoing[index] ?? [];
  if (whenFull === undefined || edge === undefined) return null;
  if (maxMessages === null) return "it has no message limit";
  const { serving } = edge.target;
  const isPlain =
    edge.retries === 0 &&
    (maxReceives ?? 1) === 1 &&
    edge.batch === 1 &&
    edge.callsPerTrip === 1 &&
    edge.connectionPool === null &&
    !limitsDelivery(edge.source) &&
    edgeDeliveryDelayMs(edge) === 0;
  if (another !== undefined || !isPlain)
    return "multiple consumers, retries, batches, pools, and delays require a simulation";
  const isOnlyCaller = resolved.incoming[edge.target.index]?.length === 1;
  if (
    serving === null ||
    !isOnlyCaller ||
    serving.queueLimit !== null ||
    serving.patienceMs !== null ||
    serving.batch !== undefined
  )
    return "a consumer with other callers, queue limits, or batches requires a simulation";
  const workers = serving.concurrency * (serving.autoscaling?.maxInstances ?? serving.instances);
  if (maxMessages < workers) return "a message limit below the consumer's concurrency requires a simulation";
  return { edge, whenFull, slots: maxMessages - workers };
}

/**
 * Returns, by edge index, the steps that send a message through each size-limited queue. Also sets the consumers' queue
 * limits in `stations` and appends to `limiters`.
 */
export function applyQueueBounds(
  resolved: ResolvedDesign,
  stationOfNode: readonly (number | null)[],
  stations: Station[],
  limiters: Limiter[],
): ReadonlyMap<number, (call: number) => Program> {
  const sendPrograms = new Map<number, (call: number) => Program>();
  for (const node of resolved.nodes) {
    const queue = boundedQueueAt(resolved, node);
    if (queue === null || typeof queue === "string") continue;
    const { edge, whenFull } = queue;
    const station = stationOfNode[edge.target.index] ?? -1;
    const consumerStation = stations[station];
    if (consumerStation === undefined) continue;
    const slotsPerQueue = Math.min(maxQueueSlots, Math.round(queue.slots / queueCountOf(consumerStation)));
    if (whenFull !== "wait") stations[station] = { ...consumerStation, queueLimit: slotsPerQueue };
    if (whenFull === "drop") continue;
    const queueCapacity = { station, queueLimit: whenFull === "wait" ? slotsPerQueue : null };
    const capacityCheck: Program = {
      op: "limit",
      limiter: limiters.push({ ...unlimitedRate, node: node.index, queueCapacity }) - 1,
    };
    sendPrograms.set(edge.index, (call) =>
      whenFull === "refuse"
        ? // The consumer's queue drops excess messages, and the capacity check fails the same fraction of sends.
          sequenceOf([{ op: "send", call }, capacityCheck])
        : // Approximate a sender's wait on a full queue as a sync call (exact for one server with random timing, M/M/1).
          {
            op: "fallback",
            attempt: sequenceOf([capacityCheck, { op: "send", call }]),
            otherwise: ignoreFailure({ op: "call", call }),
          },
    );
  }
  return sendPrograms;
}

const unlimitedRate = {
  policy: "token-bucket",
  ratePerSecond: Number.POSITIVE_INFINITY,
  burst: 1,
  windowMs: 1000,
} as const;
