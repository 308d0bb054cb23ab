import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import { storeFit } from "#src/analysis/inference/owner-kinds.ts";
import type { Entity } from "#src/core/design/document.ts";
import { listedHolders, shardKeyOf } from "#src/core/design/entities/holders.ts";
import { entityName, nodeName } from "#src/core/design/names.ts";
import { appendTo, definedFields, keyBy } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { noStore, type ParsedHolding } from "../text-syntax/entities/holding-reader.ts";
import { shownEntities, writeDetails, writeMention } from "../text-syntax/entities/write-entities.ts";
import { quoteText } from "../text-syntax/quoted-text.ts";
import { addLines } from "./add-to-text.ts";
import { type Comparison, differingEntities } from "./compare-text.ts";
import { insert, type Patch, remove, sliceOf } from "./text-patches.ts";

/** Undefined stands for "nothing". */
const storesOf = (entity: Entity | undefined): readonly (string | undefined)[] =>
  entity === undefined ? [] : listedHolders(entity).length === 0 ? [undefined] : listedHolders(entity);

const storeOf = ({ mentions }: Comparison, { storeIndex = -1 }: ParsedHolding): string | undefined =>
  mentions[storeIndex]?.node;

/** Gives each name of a renamed entity its new spelling, also in the headers of journeys. */
export function renameEntities({ text, design, wanted, entityMentions }: Comparison): readonly Patch[] {
  // "reads and writes Order" is two uses with one name.
  return [...keyBy(entityMentions, ({ at }) => at.from).values()].flatMap(({ at, entity: id }) => {
    const [written, entity] = [design.entities.get(id), wanted.entities.get(id)];
    if (written === undefined || entity === undefined) return [];
    const mention = writeMention(wanted, entity);
    const isOutdated = entityName(written) !== entityName(entity) || mention.endsWith(`"@${id}`);
    return isOutdated && mention !== sliceOf(text, at) ? { ...at, text: mention } : [];
  });
}

/** Corrects or removes the items of "holds" statements. The first item of an entity states its size and retention. */
export function correctHoldings(comparison: Comparison): readonly Patch[] {
  const { text, parsed, design, wanted, entityMentions } = comparison;
  const differing = new Set(differingEntities(design, wanted));
  const shown = keyBy(shownEntities(wanted), ({ id }) => id);
  const idsByOffset = new Map(entityMentions.map(({ at, entity }) => [at.from, entity]));
  const sized = new Set<string>();
  return (parsed.holdings ?? []).flatMap((holding): readonly Patch[] => {
    const store = storeOf(comparison, holding);
    if (store !== undefined && !wanted.nodes.has(store)) return [remove(holding.at)];
    const items = holding.entities.map((item) => {
      const id = idsByOffset.get(item.at.from) ?? "";
      const [typed, written, entity] = [sliceOf(text, item.span), design.entities.get(id), shown.get(id)];
      if (!differing.has(id) || written === undefined) return typed;
      if (entity === undefined || !storesOf(entity).includes(store)) return null;
      const hasWrongSize = !sameJson(sizesOf(written), sizesOf(entity));
      if (!hasWrongSize && sameJson(shardKeyOf(written, store), shardKeyOf(entity, store))) return typed;
      const sizes = !hasWrongSize ? item : sized.has(id) ? {} : entity;
      sized.add(id);
      return sliceOf(text, item.at) + writeDetails(shardKeyOf(entity, store), sizes);
    });
    if (holding.entities.every(({ span }, index) => items[index] === sliceOf(text, span))) return [];
    const remaining = items.filter((item) => item !== null);
    const list = { from: holding.keywordAt.from, to: holding.at.to };
    if (remaining.length > 0) return [{ ...list, text: `holds ${remaining.join(", ")}` }];
    return [remove(store === undefined ? holding.at : list)];
  });
}

const sizesOf = ({ sizeBytes, retentionDays }: Entity) => definedFields({ sizeBytes, retentionDays });

/** "holds" is a keyword after any component in quotes, so the line outlasts the one that gives the store its type. */
function writeStore({ design, wanted, nameOf }: Comparison, id: string | undefined): string {
  if (id === undefined) return noStore;
  const name = nameOf(id);
  const kinds = [design.nodes.get(id)?.kind, recognizeName(name).kind];
  const isStore = kinds.every((kind) => storeFit({ id, kind: kind ?? "" }) === "usual");
  const isPlain = isStore && !/ holds\b|^(?:the|an?|our|its?|this|each|every) /i.test(name);
  return isPlain || name.startsWith('"') ? name : quoteText(nodeName(wanted, id));
}

/** Adds each missing item to its store's statement, or to a new one. */
export function addHoldings(comparison: Comparison): readonly Patch[] {
  const { text, parsed, design, wanted } = comparison;
  const missing = new Map<string | undefined, string[]>();
  for (const entity of shownEntities(wanted)) {
    const written = design.entities.get(entity.id);
    for (const [index, store] of storesOf(entity).entries()) {
      if (storesOf(written).includes(store) || (store !== undefined && !design.nodes.has(store))) continue;
      const details = writeDetails(shardKeyOf(entity, store), written === undefined && index === 0 ? entity : {});
      appendTo(missing, store, writeMention(wanted, entity) + details);
    }
  }
  const lines: string[] = [];
  const patches = [...missing].flatMap(([store, items]) => {
    const own = parsed.holdings?.findLast((holding) => storeOf(comparison, holding) === store)?.entities.at(-1);
    if (own !== undefined) return insert(own.span.to, `, ${items.join(", ")}`);
    const line = `${writeStore(comparison, store)} holds ${items.join(", ")}`;
    if (!text.split("\n").includes(line)) lines.push(line);
    return [];
  });
  return [...patches, ...addLines(comparison, lines)];
}
