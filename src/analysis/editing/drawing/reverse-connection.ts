import { kindDirectory as kinds } from "#library/catalog.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { reverseEdge } from "#src/core/design/commands/rewire-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { succeed } from "#src/core/util/result.ts";

/** Reverses a connection. Every component keeps its type, though a generic box can get its first one. */
export const reverseConnection: Command<{ readonly id: string }> = (design, { id }) => {
  const reversed = reverseEdge(design, { id, kinds });
  return reversed.ok ? succeed(withSameTypes(design, reversed.value)) : reversed;
};

/** Confirms each guessed type that inference would replace. That can change other guesses, so it repeats. */
function withSameTypes(before: Design, after: Design): Design {
  const inferred = updateGuesses(before, after);
  const nodes = mapRecords(after.nodes, (node) => {
    const isKept = node.kind === "undecided" || inferred.nodes.get(node.id)?.kind === node.kind;
    return isKept ? node : confirmGuesses(node, ["kind"]);
  });
  return nodes === after.nodes ? after : withSameTypes(before, { ...after, nodes });
}
