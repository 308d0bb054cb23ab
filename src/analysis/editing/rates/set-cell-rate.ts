import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { type Handler, handlersOf } from "#src/analysis/paths/handled-by.ts";
import { baseSharesOf } from "#src/analysis/paths/service-shares.ts";
import { journeysSharingTotal, trafficSplitOf } from "#src/analysis/paths/traffic-split.ts";
import {
  generalJourneyOf,
  type Operation,
  type TrafficCell,
  trafficTableOf,
} from "#src/analysis/paths/traffic-table.ts";
import { type CommandResult, omit, put, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { setRate, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Command, Design, Journey } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { serviceRowName } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";
import { addServiceJourney, withServiceRate } from "./row-to-journey.ts";

export interface CellRate {
  readonly source: string;
  readonly serviceId: string;
  readonly operation: Operation;
  /** Null makes the rate a guess again. */
  readonly ratePerSecond: number | null;
  /** How much the cell's earlier rates grew the total. The total shrinks again if the new rate leaves room for that. */
  readonly addedPerSecond?: number;
}

/**
 * Sets the reads or writes that a client sends to one service. Its guessed rates share what is left of its total. If
 * nothing is left, they stay as they are, and the total changes.
 */
export const setCellRate: Command<CellRate> = (design, args) => {
  const { source, serviceId, operation, ratePerSecond: rate } = args;
  const lines = trafficTableOf(design).find((client) => client.source === source)?.lines;
  const { service, cells } = lines?.find((line) => line.service?.id === serviceId) ?? {};
  const cell = cells?.[operation];
  if (!service || cell === undefined) return rejectUnknownId("nodes", serviceId);
  const general = generalJourneyOf(design, source, operation);
  const isOwnJourney = cell.journey !== null && cell.journey !== general;
  const isOnlyService = !handlersOf(design, source).hasChoice;
  const isShared = general !== undefined && (!isOnlyService || journeysSharingTotal(design, general).length > 1);
  const isServiceRate = isShared && !isOwnJourney && baseSharesOf(design, general).has(service);
  if (isServiceRate) return setServiceRate(design, general, service, cell, args);
  if (rate === null) return succeed(design);
  // A write journey without traffic would still change which calls are guessed to be for writes only.
  if (rate === 0 && general === undefined && !isOwnJourney) return succeed(withConfirmedMix(design, source));
  const left = takeFromGuesses(design, source, rate - cell.ratePerSecond, isOwnJourney ? undefined : general);
  if (isOnlyService && !isOwnJourney)
    return setRate(withConfirmedMix(left, source), { source, operation, ratePerSecond: rate });
  if (cell.journey !== null) return updateJourney(left, { journey: { ...cell.journey, ratePerSecond: rate } });
  if (rate === 0 && general) return updateJourney(design, { journey: withServiceRate(general, service, 0) });
  // A guess keeps these requests from the service, and only a route overrides that.
  const name = serviceRowName(design, { source, operation }, service.id);
  const journey = { id: nextId(design, name.replace(":", "")), source, operation, ratePerSecond: rate };
  const similar = general ?? journeysFrom(design, source)[0];
  const kept = left.journeys.get(general?.id ?? "");
  const closed = kept ? { ...left, journeys: put(left.journeys, withServiceRate(kept, service, 0)) } : left;
  return addServiceJourney(closed, { journey, name, service, similar });
};

function setServiceRate(
  design: Design,
  journey: Journey,
  service: Handler,
  cell: TrafficCell,
  { ratePerSecond: rate, addedPerSecond = 0 }: CellRate,
): CommandResult {
  const updated = updateJourney(design, { journey: withServiceRate(journey, service, rate) });
  const edited = updated.ok ? updated.value.journeys.get(journey.id) : undefined;
  if (!updated.ok || edited === undefined) return updated;
  const sharing = journeysSharingTotal(updated.value, edited);
  const left = leftForGuesses(updated.value, sharing);
  if (left !== null && addedPerSecond > 0 && left > addedPerSecond) {
    const fraction = addedPerSecond / sumBy(sharing, (each) => journeyRatePerSecond(design, each));
    const shrink = (changed: Design, each: Journey): Design =>
      withAddedRate(changed, each, -fraction * journeyRatePerSecond(design, each));
    return succeed(sharing.reduce(shrink, updated.value));
  }
  if (rate === null || (left !== null && left > -1e-9 * rate)) return updated;
  return succeed(withAddedRate(updated.value, edited, rate - cell.ratePerSecond));
}

/** Replaces a journey. Its client's guessed rates make up for a change of its rate, if they can. */
export const updateJourneyWithinTotal: Command<{ readonly journey: Journey }> = (design, { journey }) => {
  const before = design.journeys.get(journey.id);
  const updated = updateJourney(design, { journey });
  if (!updated.ok || before === undefined || isGuessed(before, "operation")) return updated;
  const amount = journeyRatePerSecond(updated.value, journey) - journeyRatePerSecond(design, before);
  return succeed(takeFromGuesses(updated.value, journey.source, amount, undefined));
};

/** Returns the rate that the guessed services of these journeys share. Null if none is guessed. */
function leftForGuesses(design: Design, journeys: readonly Journey[]): number | null {
  const splits = journeys.map((journey) => trafficSplitOf(design, journey));
  if (splits.every(({ rates, otherShare }) => rates.size > 0 && otherShare === 0)) return null;
  return sumBy(splits, ({ journey, setPerSecond }) => journeyRatePerSecond(design, journey) - setPerSecond);
}

/** Keeps a client's total while another journey gets more, if the guessed rates can give that much. */
function takeFromGuesses(design: Design, source: string, amount: number, replaced: Journey | undefined): Design {
  const guessed = journeysFrom(design, source).filter((journey) => isGuessed(journey, "operation"));
  const isOnlyService = !handlersOf(design, source).hasChoice;
  const givers = guessed.filter((journey) => !isOnlyService || journey !== replaced);
  const left = givers.length === 0 ? null : leftForGuesses(design, givers);
  if (left === null || left <= 0 || amount > left) return design;
  return givers.reduce(
    (changed, giver) => withAddedRate(changed, giver, (-amount * (leftForGuesses(design, [giver]) ?? 0)) / left),
    design,
  );
}

/** Unlike `updateJourney`, this leaves a guessed mix a guess. */
function withAddedRate(design: Design, journey: Journey, amount: number): Design {
  const ratePerSecond = roundToDigits(Math.max(0, journeyRatePerSecond(design, journey) + amount), 12);
  return { ...design, journeys: put(design.journeys, { ...omit(journey, "ranges"), ratePerSecond }) };
}

/** With one service, the total and one of its two rates decide the other. */
function withConfirmedMix(design: Design, source: string): Design {
  const confirmed = journeysFrom(design, source).map((each) => confirmGuesses(each, ["operation", "ratePerSecond"]));
  return { ...design, journeys: confirmed.reduce(put, design.journeys) };
}
