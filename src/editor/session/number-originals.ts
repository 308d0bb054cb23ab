import { catalog } from "#library/catalog.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { namesIn } from "#src/core/design/names.ts";
import { onlyItem } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";

/** Wraps a command so that adding "Shard 2" renames the palette's "Shard" to "Shard 1", in the same undo step. */
export function numberingOriginals<Args>(command: Command<Args>): Command<Args> {
  return (design, args) => {
    const added = command(design, args);
    if (!added.ok) return added;
    // A duplicated container's contents keep their names.
    const isOutermost = ({ parent }: DesignNode): boolean => parent === undefined || design.nodes.has(parent);
    const newNodes = [...added.value.nodes.values()].filter(({ id }) => !design.nodes.has(id));
    return succeed(newNodes.filter(isOutermost).reduce(numberOriginal, added.value));
  };
}

function numberOriginal(design: Design, added: DesignNode): Design {
  const title = /^(.+) \d+$/.exec(added.name ?? "")?.[1];
  if (title === undefined) return design;
  const original = onlyItem([...design.nodes.values()].filter(({ name }) => name === title));
  if (original === undefined || original.locked === true || !hasPaletteName(original)) return design;
  const name = `${title} 1`;
  if (chosenKindOf(original) !== chosenKindOf(added) || namesIn(design.nodes).has(name)) return design;
  return { ...design, nodes: put(design.nodes, { ...original, name }) };
}

/** A design doesn't store who chose a name, but a typed or imported component has other marks. */
function hasPaletteName(node: DesignNode): boolean {
  const kind = catalog.get(chosenKindOf(node));
  if (kind === undefined || node.guessed === undefined || node.from !== undefined) return false;
  // The palette derives an ID from the type, and text from the name.
  if (!node.id.startsWith(kind.id)) return false;
  const presetNames = kind.presets.map(({ title }) => productName(title));
  return [kind.title, node.product, ...presetNames].includes(node.name);
}

/** Only a plain box from the palette has a guessed type. */
function chosenKindOf(node: DesignNode): string {
  return isGuessed(node, "kind") ? "undecided" : node.kind;
}
