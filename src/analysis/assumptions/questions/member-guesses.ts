import { catalog } from "#library/catalog.ts";
import { equalMembers } from "#src/analysis/sets/equal-members.ts";
import { nameMembers } from "#src/analysis/sets/name-members.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { componentGuesses } from "../component-guesses.ts";
import { type Guess, guessId } from "../guess.ts";
import type { SharedGuess } from "../try-guesses.ts";

/** Replaces the same guess about equal members of a set with one about all of them. */
export function mergeMemberGuesses(design: Design, guesses: readonly Guess[]): readonly SharedGuess[] {
  const keyOf = ({ type, record, values }: Guess): string =>
    JSON.stringify([type, equalMembers(design, catalog, record)[0], values]);
  return [...Map.groupBy(guesses, keyOf).values()].map((group): SharedGuess => {
    const first = required(group[0], "guess");
    const node = design.nodes.get(first.record);
    if (group.length === 1 || node === undefined) return first;
    const members = group.map(({ record }) => record);
    const name = `each of ${nameMembers(design, catalog, members)}`;
    const renamed = { ...node, name };
    const reworded = componentGuesses({ ...design, nodes: put(design.nodes, renamed) }, renamed);
    const { question } = reworded.find((guess) => guessId(guess) === guessId(first)) ?? first;
    return { ...first, question, members };
  });
}
