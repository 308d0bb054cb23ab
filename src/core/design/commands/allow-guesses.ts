import { mapValues } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Command, Design, Guesses, Journey, Table } from "../document.ts";
import { type Guessable, singleRateRule } from "../guesses.ts";

/**
 * Enables inference for every record. Existing values aren't marked as guesses, so inference fills in only unset
 * settings.
 */
export const allowGuesses: Command<null> = (design) =>
  succeed({
    ...design,
    nodes: optIn(design.nodes, () => ({})),
    edges: optIn(design.edges, () => ({})),
    journeys: optIn(design.journeys, (journey) => (isBareRate(design, journey) ? { operation: singleRateRule } : {})),
  });

/** Returns true if inference is disabled for any record. */
export function hasOptedOutRecords({ nodes, edges, journeys }: Design): boolean {
  return [nodes, edges, journeys].some((table) => [...table.values()].some(({ guessed }) => guessed === undefined));
}

function optIn<Item extends Guessable>(table: Table<Item>, guessesOf: (item: Item) => Guesses): Table<Item> {
  return mapValues(table, (item) => (item.guessed ? item : { ...item, guessed: guessesOf(item) }));
}

/** Returns true if the journey is its source's only one and has a rate but no name or operation. */
function isBareRate({ journeys }: Design, { id, name, operation, source, ratePerSecond }: Journey): boolean {
  const isOnlyJourney = [...journeys.values()].every((other) => other.id === id || other.source !== source);
  return isOnlyJourney && name === undefined && operation === undefined && ratePerSecond !== undefined;
}
