import type { RecordChange } from "#src/core/design/change.ts";
import { withoutTotal } from "#src/core/design/commands/client-totals.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import type { ProposedChange } from "#src/core/design/proposals/proposal.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { definedFields, sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { withTableChange } from "./proposed-records.ts";

const rateDigits = 9;

/**
 * A change that only divides a client's traffic in another way, as inference does after a new connection, doesn't set
 * the total. Scales its rates to the total that the current design has now.
 */
export function withScaledSplits(current: Design, change: ProposedChange): ProposedChange {
  const all = change.journeys?.records ?? [];
  const records = all.map((record) => {
    const rerated = all.filter((other) => sourceOf(other) === sourceOf(record) && changesRate(other));
    const before = totalOf(rerated.map((other) => other.before));
    const isSplit = rerated.includes(record) && before > 0 && before === totalOf(rerated.map(({ after }) => after));
    if (!isSplit) return record;
    const hasStoredTotal = journeysFrom(current, sourceOf(record) ?? "").some((journey) => journey.remainder);
    if (hasStoredTotal) return withCurrentTotal(current, record);
    const now = totalOf(rerated.map((other) => other.before && current.journeys.get(other.id)));
    if (now === before || now === 0) return record;
    return {
      ...record,
      ...definedFields({ before: scale(record.before, now / before), after: scale(record.after, now / before) }),
    };
  });
  return withTableChange(change, "journeys", { records });
}

/** Leaves a stored total as it is and removes its remainder, so that the total replaces the change's derived rates. */
function withCurrentTotal(current: Design, record: RecordChange<Journey>): RecordChange<Journey> {
  const { id, before, after } = record;
  const remainder = current.journeys.get(id)?.remainder;
  if (before === undefined || after === undefined || remainder === undefined) return record;
  return { id, before: { ...withoutTotal(before), remainder }, after: withoutTotal(after) };
}

function sourceOf({ before, after }: RecordChange<Journey>): string | undefined {
  return (before ?? after)?.source;
}

function changesRate({ before, after }: RecordChange<Journey>): boolean {
  return before?.ratePerSecond !== after?.ratePerSecond;
}

function totalOf(journeys: readonly (Journey | undefined)[]): number {
  return roundToDigits(
    sumBy(journeys, (journey) => journey?.ratePerSecond ?? 0),
    rateDigits,
  );
}

function scale(journey: Journey | undefined, factor: number): Journey | undefined {
  if (journey?.ratePerSecond === undefined) return journey;
  return { ...journey, ratePerSecond: roundToDigits(journey.ratePerSecond * factor, rateDigits) };
}
