// The states of a `Frame`, the execution state of one piece of a request.

export const free = 0;
/** The frame is running or ready to run. */
export const ready = 1;
/** The frame is queued at a station. */
export const waiting = 2;
/** The frame is in service and has a completion event scheduled. */
export const served = 3;
/** The frame is in service under processor sharing, so its `ServerGroup` schedules the completion event. */
export const inSharedService = 4;
/** The frame is being served in a batch whose first frame has the completion event. */
export const batched = 5;
/** The frame is waiting for a delay to end. */
export const delayed = 6;
/** The frame is waiting for the response to a call that has no timeout, retries, hedging, or circuit breaker. */
export const calling = 7;
/** The frame is waiting for a child frame. */
export const inBlock = 8;
/** The frame is waiting for parallel branches, or for a call with a resilience policy. See `PendingRecord`. */
export const pending = 9;
/** The frame is waiting for another request to fetch the same cache key. */
export const fetching = 10;
/** The frame is blocked sending to a full queue. */
export const sending = 11;
