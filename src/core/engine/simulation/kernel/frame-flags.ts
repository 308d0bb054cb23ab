// Bit flags for a `Frame`, the execution state of one piece of a request.

/** The frame is a visit to a node, and its completion is recorded in the node's metrics. */
export const visit = 1;
/** The frame has started service at this node. */
export const accepted = 2;
/** The frame delivers a message to a consumer. */
export const message = 4;
/** The frame applies a replicated write at a replica. */
export const apply = 8;
/** The first frame of a client request. */
export const root = 16;
/** The instance running the frame failed, so its fallback handlers don't run. */
export const killed = 32;
/** The replication lag of this write was already recorded once per replica instance. */
export const lagRecorded = 64;
