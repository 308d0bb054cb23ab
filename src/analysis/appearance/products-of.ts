import { catalog } from "#library/catalog.ts";
import { primaryKinds } from "#library/families.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import { descending, unique } from "#src/core/util/collections.ts";

/**
 * Returns the products that a component runs, best match first. A product in its name overrides the stored one, unless
 * only the stored one fits its type.
 */
export function productsOf(node: DesignNode, kind: ComponentKind): readonly string[] {
  const named = productsInName(recordName(node), kind);
  if (node.product === undefined) return named;
  const fits = (product: string): boolean => productsOfKind(kind).includes(product);
  if (named.length > 0) return named.some(fits) || !fits(node.product) ? named : [node.product];
  // A guessed type can change with any keystroke of a rename, so hide a product that no longer fits instead of
  // clearing it.
  return isGuessed(node, "kind") && !fits(node.product) ? [] : [node.product];
}

/** Returns a component's product if its name doesn't already show it. */
export function unnamedProductOf(node: DesignNode, kind: ComponentKind): string | undefined {
  if (node.product === undefined) return undefined;
  const named = productsInName(recordName(node), kind);
  return productsOf(node, kind).find((product) => !named.includes(product));
}

/** Ignores products that the component only uses, such as Kafka in "Kafka consumer". */
export function productsInName(name: string, { id, category }: ComponentKind): readonly string[] {
  const parsed = parseName(name);
  return parsed.entries
    .filter(({ nameClass }) => nameClass === "product")
    .filter(({ kind }) => kind === parsed.kind || catalog.get(kind)?.category === category)
    .sort(descending((item) => Number(item.kind === id)))
    .map(({ spelling }) => spelling);
}

/** Returns undefined for a preset that doesn't identify one product, such as "Django or Flask". */
export function productOfPreset(title: string, kind: ComponentKind): string | undefined {
  const name = productName(title);
  return name.includes(" or ") ? undefined : productsInName(name, kind)[0];
}

/** Types that also run the products of other types. */
const relatedKinds: Readonly<Record<string, readonly string[]>> = {
  "read-replica": [...primaryKinds],
  shard: [...primaryKinds],
  worker: ["service"],
  "web-server": ["service"],
  "auto-scaling-group": ["service"],
  queue: ["stream", "pub-sub"],
  "pub-sub": ["stream", "queue"],
  "dead-letter-queue": ["stream", "queue"],
};

const productsByKind = new Map<string, readonly string[]>();

/** Returns the known products for a component type, in alphabetical order. */
export function productsOfKind({ id }: ComponentKind): readonly string[] {
  return productsByKind.getOrInsertComputed(id, () => {
    const kinds = [id, ...(relatedKinds[id] ?? [])];
    const entries = nameEntries.filter(({ kind, nameClass }) => nameClass === "product" && kinds.includes(kind));
    return unique(entries.map(({ spelling }) => spelling)).sort((first, second) =>
      first.toLowerCase() < second.toLowerCase() ? -1 : 1,
    );
  });
}
