// Bit flags for a `Frame`, the execution state of one piece of a request.

/** The request has entered a node, so its completion is recorded in that node's metrics. */
export const visit = 1;
/** The node has started serving the request. */
export const accepted = 2;
/** The request delivers a message to a consumer. */
export const message = 4;
/** The request applies a replicated write at a replica. */
export const apply = 8;
/** The top-level task of a client request. */
export const root = 16;
/** The instance running the request failed, so its fallback handlers don't run. */
export const killed = 32;
/** The latency and replication lag of this request were already recorded once per replica instance. */
export const timedPerInstance = 64;
/** A proxy sent the request, so `pinnedInstance` and `proxyWaitMs` are set. */
export const pinned = 128;
