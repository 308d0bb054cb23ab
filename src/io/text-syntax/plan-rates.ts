import { kindDirectory } from "#library/catalog.ts";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { withTotalRate } from "#src/core/design/commands/journey-commands.ts";
import type { DesignNode, Journey } from "#src/core/design/document.ts";
import { confirmGuesses, singleRateRule } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { recordName } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Draft } from "./design-draft.ts";
import type { ParsedNode, ParsedRate, ParseWarning } from "./parsed-text.ts";

/**
 * Assigns the typed rates, in order, to the journeys that start at this component, matching read rates to reads and
 * write rates to writes.
 */
export function planRates(
  node: DesignNode,
  component: Pick<ParsedNode, "at" | "rates">,
  draft: Draft,
  warn: (warn: ParseWarning) => void,
): void {
  const { at, rates = [] } = component;
  const [first] = rates;
  if (first === undefined) return;
  if (kindDirectory.isContainer(node.kind)) {
    warn({ at, text: `Journeys can't start at ${node.name || "a group"}, so the rate is ignored.` });
    return;
  }
  const journeysOf = (operation: ParsedRate["operation"]) =>
    [...draft.journeys.values()].filter(
      (journey) => journey.source === node.id && (journey.operation ?? "read") === operation,
    );
  const existing = { read: journeysOf("read"), write: journeysOf("write") };
  const note = (text: string): void => warn({ at, text, isNote: true });
  if (first.isTotal && rates.length === 1 && setTotal(node, first.perSecond, draft, note)) return;
  for (const [index, { operation, perSecond }] of rates.entries()) {
    const before = rates.slice(0, index).filter((rate) => rate.operation === operation).length;
    const isOnly = rates.filter((rate) => rate.operation === operation).length === 1;
    const { length } = existing[operation];
    if (isOnly && length > 1) {
      const text = `${recordName(node)} has ${length} ${operation} journeys. This rate applies to the first one.`;
      warn({ at, text });
    }
    setRate(existing[operation][before] ?? null, node, operation, perSecond, draft);
  }
}

/** Sets the total request rate that a component sends. Returns false if there's no way to divide it. */
function setTotal(node: DesignNode, ratePerSecond: number, draft: Draft, note: (text: string) => void): boolean {
  const journeys = journeysFrom(draft, node.id);
  const [only] = journeys;
  // A total doesn't override the other rates in its own text.
  const isEdit = journeys.every((journey) => draft.before.journeys.get(journey.id) === journey);
  const changed =
    journeys.length === 0
      ? [{ ...newJourney(node, "read", draft), ratePerSecond, guessed: { operation: singleRateRule } }]
      : withTotalRate(journeys, ratePerSecond);
  if (only && journeys.length === 1 && (only.route !== undefined || (isEdit && changed === null))) {
    setRate(only, node, only.operation ?? "read", ratePerSecond, draft);
    return true;
  }
  const rateOf = (journey: Journey): number => journeyRatePerSecond(draft.before, journey);
  const total = sumBy(journeys, rateOf);
  if (isEdit && total > 0 && changed?.length !== journeys.length) {
    for (const journey of journeys) {
      const scaled = roundToDigits((rateOf(journey) * ratePerSecond) / total, 12);
      if (scaled !== rateOf(journey))
        draft.journeys.set(journey.id, { ...omit(withoutUsers(journey), "ranges"), ratePerSecond: scaled });
    }
    const fixed = journeys.some(({ users }) => users !== undefined) ? " Journeys with fixed users add to it." : "";
    note(`The journeys of ${recordName(node)} share this rate in their current proportions.${fixed}`);
    return true;
  }
  for (const journey of changed ?? []) draft.journeys.set(journey.id, journey);
  return changed !== null;
}

function setRate(
  existing: Journey | null,
  node: DesignNode,
  operation: ParsedRate["operation"],
  ratePerSecond: number,
  draft: Draft,
): void {
  const journey =
    existing === null
      ? newJourney(node, operation, draft)
      : confirmGuesses(withoutUsers(existing), ["operation", "ratePerSecond"]);
  if (journey.ratePerSecond !== ratePerSecond || journey !== existing)
    draft.journeys.set(journey.id, { ...journey, ratePerSecond });
}

function newJourney(node: DesignNode, operation: ParsedRate["operation"], draft: Draft): Journey {
  const name = `${recordName(node)}: ${operation}s`.slice(0, limits.labelLength);
  const id = draft.newId(`${node.id}-${operation}s`);
  return { id, name, source: node.id, ...(operation === "read" ? {} : { operation }), guessed: {} };
}

/**
 * Removes a journey's fixed user count and recorded traffic trace, because each conflicts with an explicit request
 * rate.
 */
export function withoutUsers(journey: Journey): Journey {
  const { users, thinkTimeMs, arrivals, ...rest } = journey;
  if (users === undefined && arrivals?.pattern !== "trace") return journey;
  return arrivals === undefined || arrivals.pattern === "trace" ? rest : { ...rest, arrivals };
}
