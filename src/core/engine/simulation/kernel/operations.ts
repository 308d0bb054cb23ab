/**
 * The opcodes that request handlers compile to. `a` and `b` are an instruction's operands, and a `Frame` is the state
 * of one running handler. If an instruction fails, execution jumps to its `onFail` address. The failure cause stays set
 * until `caught` clears it or `failed` ends the handler.
 */

/** Ends the request handler successfully. */
export const done = 0;
/** Ends the request handler with a failure. */
export const failed = 1;
/** Records a request's arrival at node `a`. This is always a handler's first instruction. */
export const enter = 2;
/** Waits for a server in pool `a` and occupies it for a time sampled from distribution `b`. */
export const work = 3;
/** Waits for a time sampled from distribution `a`. `b` is 1 if this is the service time after a `hold`. */
export const delay = 4;
/** Waits for a server in pool `a` and occupies it until `release`. */
export const hold = 5;
/** Releases the server acquired by `hold`. */
export const release = 6;
/** Releases the server acquired by `hold` and propagates the failure. */
export const releaseFailed = 7;
/** Makes call `a` and waits for the response. `b` is 1 if the edge's metrics already include this call. */
export const call = 8;
/** Starts call `a` without waiting for a response. */
export const send = 9;
/** Forks the branches in table `a` and waits for `b` responses, or for all of them if `b` is −1. */
export const parallel = 10;
/** Jumps to a random branch from choice table `a`. */
export const choice = 11;
/** Jumps to the target that router `a` selects with its load balancing policy. */
export const route = 12;
export const jump = 13;
/** Starts a loop whose mean iteration count is `means[a]`. Jumps to `b` if the sampled count is 0. */
export const repeat = 14;
/** Jumps back to `a` if the loop has iterations remaining. */
export const endRepeat = 15;
/** Performs cache lookup `a` and jumps to its hit path or miss path. */
export const cacheLookup = 16;
/** Waits if another request is already fetching the key for cache `a`, then resumes at `b`. */
export const awaitFetch = 17;
/** Stores the fetched key in cache `a`. */
export const fill = 18;
/** Reports a failed fetch to cache `a` and propagates the failure. */
export const fetchFailed = 19;
/** Applies a write to cache `a`. */
export const cacheWrite = 20;
/** Fails with probability `means[a]`. */
export const reject = 21;
/** Fails if rate limiter `a` rejects the request. */
export const limit = 22;
/** Runs the code at address `a` as a subroutine with its own `Frame`. */
export const block = 23;
/** Clears the current failure. */
export const caught = 24;
/**
 * Jumps to the first branch in choice table `a` if the entry in cache `b` is due for refresh, and otherwise to the
 * second.
 */
export const refresh = 25;
/** Jumps to the branch in choice table `a` that handles the last cache lookup's number of misses. */
export const choiceByMisses = 26;
