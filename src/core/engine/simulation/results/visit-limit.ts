import { formatCount } from "#src/core/util/format.ts";

/** Limits memory use: each call in progress takes about 200 bytes, and the simulator frees nothing during a run. */
export const MAX_VISITS = 1_500_000;

/** Stops a simulation before it runs out of memory. */
export class TooManyVisits extends Error {
  constructor() {
    super(
      `The simulation stopped because more than ${formatCount(MAX_VISITS)} calls were in progress or queued. ` +
        "Reduce the load, the number of users, the duration, or the number of runs.",
    );
  }
}
