import { catalog } from "#library/catalog.ts";
import type { SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { moveCall, setCallParallel } from "#src/analysis/editing/journeys/call-commands.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { ascending, unique } from "#src/core/util/collections.ts";

/** An edit of a route. A row can stand for several identical copies, so one edit can run many commands. */
export type RouteEdit = Command<{ readonly journeyId: string }>;

export function forEachOf<Args>(
  command: Command<NoInfer<Args> & { readonly journeyId: string }>,
  list: readonly Args[],
): RouteEdit {
  return (design, { journeyId }) =>
    applyEach(design, list, (current, args) => command(current, { ...args, journeyId }));
}

export const callersOf = ({ copies }: SequenceRow): readonly string[] => unique(copies.map(({ caller }) => caller));

export function indexesOf({ copies }: SequenceRow, callerId: string): readonly number[] {
  return unique(copies.flatMap(({ caller, callIndex }) => (caller === callerId ? (callIndex ?? []) : []))).sort(
    ascending((index) => index),
  );
}

/** Lists a row's calls from last to first, so that removing one doesn't shift the others. */
export function callsOf(row: SequenceRow): readonly { readonly callerId: string; readonly index: number }[] {
  return callersOf(row).flatMap((callerId) =>
    indexesOf(row, callerId)
      .toReversed()
      .map((index) => ({ callerId, index })),
  );
}

/** Returns the rows among which a row can move, including itself. */
export function siblingsOf(rows: readonly SequenceRow[], row: SequenceRow): readonly SequenceRow[] {
  return rows.filter(
    ({ parentKey, call, isAfterResponse }) =>
      parentKey === row.parentKey &&
      call.caller === row.call.caller &&
      isAfterResponse === row.isAfterResponse &&
      call.callIndex !== null,
  );
}

/** Moves a row to the far side of a sibling. */
export function movePast(row: SequenceRow, sibling: SequenceRow): RouteEdit {
  const moves = callersOf(row).flatMap((callerId) => {
    const [own, others] = [indexesOf(row, callerId), indexesOf(sibling, callerId)];
    if (others.length === 0) return [];
    return sibling.box.y < row.box.y
      ? own.map((index, offset) => ({ callerId, index, toIndex: Math.min(...others) + offset }))
      : own.toReversed().map((index, offset) => ({ callerId, index, toIndex: Math.max(...others) - offset }));
  });
  return forEachOf(moveCall, moves);
}

export function areParallel(design: Design, journeyId: string, first: SequenceRow, second: SequenceRow): boolean {
  const calls = journeyCallsOf(design, catalog, journeyId, first.call.caller);
  const [group, other] = [first, second].map(({ call }) => calls[call.callIndex ?? -1]?.parallel);
  return group !== undefined && group === other;
}

/** Joins or splits two adjacent rows. Async calls can lie between them in the list, though they're drawn later. */
export function setParallel(first: SequenceRow, second: SequenceRow, isParallel: boolean): RouteEdit {
  const changes = callersOf(second).flatMap((callerId) => {
    const [own, others] = [indexesOf(second, callerId), indexesOf(first, callerId)];
    const ends = isParallel ? [...others, ...own] : [...others.slice(-1), ...own.slice(0, 1)];
    const start = Math.min(...ends);
    return Array.from({ length: Math.max(...ends) - start }, (_, offset) => ({
      callerId,
      index: start + offset + 1,
      isParallel,
    }));
  });
  return forEachOf(setCallParallel, changes);
}
