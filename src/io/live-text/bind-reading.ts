import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode, Entity, Journey, Table } from "#src/core/design/document.ts";
import { listedHolders, withMappedHolders } from "#src/core/design/entities/holders.ts";
import { nextId } from "#src/core/design/ids.ts";
import { itemTables } from "#src/core/design/removed/removed-items.ts";
import type { View } from "#src/core/design/views/view.ts";
import { indexById, keyBy, mapValues } from "#src/core/util/collections.ts";
import { fromFacts, mapReferences, toFacts } from "../text-syntax/declarations/record-facts.ts";
import { nameKeyOf } from "../text-syntax/node-name-index.ts";
import { isPlainRate } from "./explicit-facts.ts";
import type { NodeMention, Reading } from "./text-view.ts";

type IdLookup = (id: string) => string;

/** Maps the ID that a design's stored text gives a component to its ID in the design. */
export function storedIdOf({ text }: Design): IdLookup {
  const stored = keyBy(text?.ids ?? [], ({ inText }) => inText);
  return (id) => stored.get(id)?.id ?? id;
}

export interface RemovedCandidates {
  /** Has only the removed items. */
  readonly design: Design;
  /** If true, changing one name to that of a removed item renames, and doesn't restore that item. */
  readonly prefersRename: boolean;
}

type KeyOf<Item> = (item: Item) => string;

/** Records pair up if they agree in the first key, and then the remaining ones by the next key. */
interface MatchKeys<Item> {
  readonly same: readonly KeyOf<Item>[];
  /** For the removed items. Defaults to `same`. */
  readonly returned?: readonly KeyOf<Item>[];
  readonly renamed?: readonly KeyOf<Item>[];
}

/**
 * Gives the records of a reading the IDs of their counterparts in a design, or among its removed items. The others get
 * unused IDs.
 * @param likelyIdOf chooses among components with one name
 * @param followsRenames also uses the likely ID for a component whose name matches none
 */
export function bindReading(
  reading: Reading,
  design: Design,
  likelyIdOf: IdLookup,
  followsRenames = false,
  removed?: RemovedCandidates,
): Reading {
  const own = reading.design;
  const reserved = new Set(itemTables.flatMap((table) => [...(removed?.design[table].keys() ?? [])]));
  function match<Item extends { readonly id: string }>(
    tableOf: (design: Design) => Table<Item>,
    translate: (item: Item) => Partial<Item>,
    { same, returned = same, renamed = [] }: MatchKeys<Item>,
  ): IdLookup {
    const items = tableOf(own);
    const ids = new Map<string, string>();
    function pair(free: Map<string, Item>, keys: readonly KeyOf<Item>[]): void {
      for (const keyOf of keys) {
        const byKey = Map.groupBy(free.values(), keyOf);
        for (const [id, item] of items) {
          const target = ids.has(id) ? undefined : byKey.get(keyOf({ ...item, ...translate(item) }))?.shift();
          if (target && free.delete(target.id)) ids.set(id, target.id);
        }
      }
    }
    const present = new Map(tableOf(design));
    pair(present, same);
    if (removed?.prefersRename && items.size - ids.size === 1) pair(present, renamed);
    if (removed) pair(new Map(tableOf(removed.design)), returned);
    // An edit that replaces most components gives another design, which must not inherit IDs and details.
    const isReplacement = removed && Object.is(items, own.nodes) && items.size - ids.size > Math.max(2, ids.size);
    if (!isReplacement) pair(present, renamed);
    for (const id of items.keys()) {
      if (ids.has(id)) continue;
      const next = nextId(design, id, reserved);
      reserved.add(next);
      ids.set(id, next);
    }
    return (id) => ids.get(id) ?? id;
  }
  const idAndName: KeyOf<DesignNode> = (node) => `${node.id} ${nameKeyOf(node)}`;
  const nodes = match<DesignNode>(
    (each) => each.nodes,
    ({ id }) => ({ id: likelyIdOf(id) || (removed?.design.nodes.has(id) ? id : "") }),
    { same: [idAndName, nameKeyOf], renamed: followsRenames ? [({ id }) => id] : [] },
  );
  const endsOf = ({ source, target }: DesignEdge) => ({ source: nodes(source), target: nodes(target) });
  const edges = match<DesignEdge>((each) => each.edges, endsOf, {
    same: [({ source, target, name }) => `${source} ${target} ${name}`, ({ source, target }) => `${source} ${target}`],
  });
  const sourceAndName: KeyOf<Journey> = ({ source, name }) => `${source} ${name}`;
  const sourceAndOperation: KeyOf<Journey> = ({ source, operation = "read", route }) =>
    `${source} ${operation} ${route === undefined}`;
  const journeys = match<Journey>(
    (each) => each.journeys,
    ({ source }) => ({ source: nodes(source) }),
    {
      same: [
        sourceAndName,
        nameKeyOf,
        // A guessed operation can change, and the journey's name with it.
        ({ source, name, guessed }) => `${source} ${guessed?.["operation"] ?? name}`,
      ],
      // The text doesn't show the name of a journey that's only a rate.
      returned: [sourceAndName, (each) => (isPlainRate(each) ? sourceAndOperation(each) : nameKeyOf(each))],
      renamed: [sourceAndOperation],
    },
  );
  const withStores = (entity: Entity): Entity => withMappedHolders(entity, nodes);
  const holdersOf: KeyOf<Entity> = (entity) => listedHolders(entity).toSorted().join(" ");
  const entities = match<Entity>((each) => each.entities, withStores, {
    same: [(each) => `${each.id} ${nameKeyOf(each)}`, nameKeyOf],
    // An entity without a holder can be one that the text doesn't show.
    renamed: [(each) => holdersOf(each) || `id ${each.id}`],
  });
  const contentsOf = ({ members = [], journey }: View) => ({
    members: members.map(nodes),
    ...(journey && { journey: journeys(journey) }),
  });
  const views = match<View>((each) => each.views, contentsOf, {
    same: [({ name, members }) => `${name} ${members}`, nameKeyOf],
    renamed: [() => ""],
  });

  const withReferences = <Item extends object>(item: Item): Item =>
    fromFacts(mapReferences(toFacts(item), (table, id) => ({ nodes, journeys })[table](id))) as Item;
  const bind = <Item extends { readonly id: string }>(table: Table<Item>, fieldsOf: (item: Item) => Partial<Item>) =>
    indexById([...table.values()].map((item) => ({ ...withReferences(item), ...fieldsOf(item) })));
  const mentions = new Map(reading.mentions.map((each) => [each, { ...each, node: nodes(each.node) }]));
  const bound = (mention: NodeMention): NodeMention => mentions.get(mention) ?? mention;
  return {
    ...reading,
    design: {
      ...own,
      nodes: bind(own.nodes, ({ id }) => ({ id: nodes(id) })),
      edges: bind(own.edges, (edge) => ({ id: edges(edge.id), ...endsOf(edge) })),
      entities: indexById([...own.entities.values()].map((each) => ({ ...withStores(each), id: entities(each.id) }))),
      views: bind(own.views, (view) => ({ id: views(view.id), ...contentsOf(view) })),
      // The scales refer to the edge IDs of the text, and are derived again after an edit.
      journeys: bind(
        mapValues(own.journeys, (journey): Journey => omit(journey, "routingScales")),
        ({ id, route, uses }) => ({
          id: journeys(id),
          ...(uses && { uses: uses.map((use) => ({ ...use, entity: entities(use.entity) })) }),
          ...(route && {
            route: route.map(({ caller, calls }) => ({
              caller: nodes(caller),
              calls: calls.map((call) => ({ ...withReferences(call), edge: edges(call.edge) })),
            })),
          }),
        }),
      ),
    },
    mentions: [...mentions.values()],
    links: reading.links.map(({ edge, arrow, from, to }) => ({
      edge: edges(edge),
      arrow,
      from: bound(from),
      to: bound(to),
    })),
    blocks: reading.blocks.map((block) => ({ ...block, journey: journeys(block.journey) })),
    entityMentions: reading.entityMentions.map((each) => ({ ...each, entity: entities(each.entity) })),
    ids: [...own.nodes.keys()]
      .map((inText) => ({ inText, id: nodes(inText) }))
      .filter(({ inText, id }) => inText !== id),
  };
}
