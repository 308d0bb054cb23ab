import type { AnalysisModel, Routine, Station } from "./analysis-model.ts";

export function calledRoutine({ routines, calls }: AnalysisModel, call: number): Routine | undefined {
  return routines[calls[call]?.routine ?? -1];
}

/** Returns the number of separate queues that requests wait in. */
export function queueCountOf({ dispatch, queues }: Pick<Station, "dispatch" | "queues">): number {
  return dispatch === "shared-queue" ? 1 : queues;
}

export function serverCountOf({ servers, queues }: Pick<Station, "servers" | "queues">): number {
  return servers * queues;
}
