import type { Quorum } from "../replication/quorum-overlap.ts";

/** Number of member failures that a majority protocol tolerates: ⌊(n − 1)/2⌋ (Lamport 1998). */
export function consensusTolerance(members: number): number {
  return Math.floor((members - 1) / 2);
}

/** Failures that N replicas tolerate with write quorum W and read quorum R: N − max(W, R) (Gifford 1979). */
export function quorumTolerance({ replicas, writeQuorum, readQuorum }: Quorum): number {
  return replicas - Math.max(writeQuorum, readQuorum);
}

/** Size of a majority quorum: ⌊n/2⌋ + 1. */
export function majority(replicas: number): number {
  return Math.floor(replicas / 2) + 1;
}
