// Event type codes. Each comment lists the event's payload.

/** A request arrives. Payload: the journey. */
export const arrival = 0;
/** A user's think time ends. Payload: the journey and the user. */
export const thinkTimeEnded = 1;
/** A server finishes serving a request. Payload: the frame. */
export const served = 2;
/** A delay ends. Payload: the frame. */
export const delayed = 3;
/** A call reaches its target. Payload: the frame. */
export const arrived = 4;
/** A response reaches the caller. Payload: the frame. */
export const responded = 5;
/** A processor-sharing service completes. Payload: the station and the server group. */
export const sharedServiceEnded = 6;
/** The wait for a full batch ends. Payload: the station and the queue. */
export const linger = 7;
/** A queued request abandons the queue. Payload: the frame. */
export const reneged = 8;
/** The timeout, hedge, and retry timers of a call. Payload: the `PendingRecord` and its `epoch`. */
export const timeout = 9;
export const hedge = 10;
export const retry = 11;
/** A message's visibility timeout ends. Payload: the `PendingRecord` and its `epoch`. */
export const visible = 12;
/** Callers detect that a partition started or healed. Payload: the edge. */
export const partitionDetected = 13;
/** An injected fault or load change starts or ends. Payload: the `Effect`. */
export const effectStarts = 14;
export const effectEnds = 15;
/** Callers detect a failure or recovery. Payload: the node. */
export const detected = 16;
/** A failover completes. Payload: the node and the failure's sequence number. */
export const failoverEnded = 17;
/** The autoscaler evaluates its metric. Payload: the station. */
export const scalingCheck = 18;
/** A scaling change takes effect. Payload: the station and the instance count. */
export const scaled = 19;
/** A consumer group rebalance ends. Payload: the station. */
export const rebalanced = 20;
export const interval = 21;
/** A call blocked by a network partition times out. Payload: the frame. */
export const hungCallFailed = 22;
