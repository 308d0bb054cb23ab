import type { EventOf } from "./events.ts";

/** Hints and confirmations. */
export interface StepState {
  /** Oldest first. */
  readonly hints: readonly EventOf<"hint">[];
  /** The latest confirmation of each journey's path. */
  readonly paths: ReadonlyMap<string, EventOf<"path">>;
  /** The latest choice of nodes for each role. */
  readonly roles: ReadonlyMap<string, EventOf<"role">>;
  /** The latest confirmed rate of each connection. */
  readonly rates: ReadonlyMap<string, EventOf<"rate">>;
}

export const deepDiveStep = (id: string): string => `deepen:${id}`;
