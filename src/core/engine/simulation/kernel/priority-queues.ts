import type { Frame } from "./frame.ts";
import type { Machine } from "./machine.ts";
import type { WaitQueue } from "./server-group.ts";
import type { StationState } from "./station-state.ts";

export function rankOf(station: StationState, frame: Frame): i32 {
  return station.rankOfJourney[frame.journey]!;
}

/** Moves a request that was just appended to a priority queue ahead of all lower-priority requests. */
export function insertByPriority(machine: Machine, station: StationState, queue: WaitQueue, frame: Frame): void {
  const first = queue.index * station.ranks;
  const rankIndex = first + rankOf(station, frame);
  let index = rankIndex;
  while (index >= first && station.lastOfRank[index]! < 0) index--;
  let previous: Frame | null = null;
  if (index >= first) previous = machine.frames.at(station.lastOfRank[index]!);
  station.lastOfRank[rankIndex] = frame.index;
  const last = frame.previous;
  if (last === previous) return;
  last!.next = null;
  queue.tail = last;
  const next = previous === null ? queue.head! : previous.next!;
  frame.previous = previous;
  frame.next = next;
  next.previous = frame;
  if (previous === null) queue.head = frame;
  else previous.next = frame;
}

/** Updates the pointer to the last request of a priority class when a request leaves the queue. */
export function removeFromRank(station: StationState, queue: WaitQueue, frame: Frame): void {
  const rank = rankOf(station, frame);
  const rankIndex = queue.index * station.ranks + rank;
  if (station.lastOfRank[rankIndex]! !== frame.index) return;
  const previous = frame.previous;
  station.lastOfRank[rankIndex] = previous !== null && rankOf(station, previous) === rank ? previous.index : -1;
}
