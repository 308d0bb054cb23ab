import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { mapRecords, withField } from "#src/core/design/commands/command-result.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { defaultWriteFraction } from "#src/core/inference/rules/read-write-split.ts";
import { scalesForShares } from "#src/core/paths/service-shares.ts";
import { journeysSharingTotal, type TrafficSplit, trafficSplitOf } from "#src/core/paths/traffic-split.ts";
import { mapValues, nonEmpty, sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/** Gives each service the rate that the user set, and divides the rest of its client's total among the others. */
export function fitServiceRates(design: Design): Design {
  const hasRates = ({ serviceRates, routingScales }: Journey): boolean => (serviceRates ?? routingScales) !== undefined;
  if (![...design.journeys.values()].some(hasRates)) return design;
  const journeys = mapRecords(design.journeys, (journey) => {
    const sharing = journeysSharingTotal(design, journey);
    if (!sharing.some(hasRates)) return journey;
    const rated = sharing.length === 1 ? journey : { ...journey, ratePerSecond: rateInPair(design, journey, sharing) };
    const scales = scalesOf(design, trafficSplitOf(design, rated));
    const fitted = withField(rated, "routingScales", nonEmpty(scales));
    return sameJson(fitted, journey) ? journey : fitted;
  });
  return journeys === design.journeys ? design : { ...design, journeys };
}

/** The guessed rates of reads and writes all change by the same factor, so that confirming one changes nothing. */
function rateInPair(design: Design, journey: Journey, pair: readonly Journey[]): number {
  const splits = pair.map((each) => trafficSplitOf(design, each));
  const total = roundToDigits(
    sumBy(pair, ({ ratePerSecond = 0 }) => ratePerSecond),
    12,
  );
  const setTotal = sumBy(splits, ({ setPerSecond }) => setPerSecond);
  const guessedWeight = sumBy(splits, guessedWeightOf);
  const writes = splits.find((split) => split.journey.operation === "write");
  if (writes === undefined || setTotal + guessedWeight === 0) return journey.ratePerSecond ?? 0;
  const writeRate =
    guessedWeight === 0 || setTotal > total
      ? (total * writes.setPerSecond) / setTotal
      : writes.setPerSecond + ((total - setTotal) * guessedWeightOf(writes)) / guessedWeight;
  const rounded = Math.min(total, roundToDigits(writeRate, 12));
  return journey.operation === "write" ? rounded : roundToDigits(total - rounded, 14);
}

function guessedWeightOf({ journey, rates, others, otherShare }: TrafficSplit): number {
  const fraction = journey.operation === "write" ? defaultWriteFraction : 1 - defaultWriteFraction;
  // A journey that doesn't end at one service is a single guess.
  return fraction * (rates.size + others.size === 0 ? 1 : otherShare);
}

function scalesOf(design: Design, split: TrafficSplit): NonNullable<Journey["routingScales"]> {
  const { journey, rates, setPerSecond, others, otherShare } = split;
  const left = otherShare === 0 ? 0 : Math.max(0, journeyRatePerSecond(design, journey) - setPerSecond);
  const total = setPerSecond + left;
  if (rates.size === 0 || total === 0) return {};
  const shares = new Map([
    ...mapValues(rates, (rate) => rate / total),
    ...mapValues(others, (share) => (left * share) / otherShare / total),
  ]);
  return scalesForShares(design, journey, shares);
}
