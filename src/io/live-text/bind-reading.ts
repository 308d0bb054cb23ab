import type { Design, DesignEdge, DesignNode, Journey, Table } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { View } from "#src/core/design/views/view.ts";
import { groupBy, indexById, keyBy } from "#src/core/util/collections.ts";
import { fromFacts, mapReferences, toFacts } from "../text-syntax/declarations/record-facts.ts";
import { nameKeyOf } from "../text-syntax/node-name-index.ts";
import type { NodeMention, Reading } from "./text-view.ts";

type IdLookup = (id: string) => string;

/** Maps the ID that a design's stored text gives a component to its ID in the design. */
export function storedIdOf({ text }: Design): IdLookup {
  const stored = keyBy(text?.ids ?? [], ({ inText }) => inText);
  return (id) => stored.get(id)?.id ?? id;
}

/**
 * Gives the records of a reading the IDs of their counterparts in a design. The others get unused IDs.
 * @param likelyIdOf chooses among components with one name
 * @param followsRenames also uses the likely ID for a component whose name matches none
 */
export function bindReading(reading: Reading, design: Design, likelyIdOf: IdLookup, followsRenames = false): Reading {
  const unused = new Set<string>();
  /** Pairs records that agree in the first key, then the remaining ones by the next key. */
  function match<Item extends { readonly id: string }>(
    items: Table<Item>,
    translate: (item: Item) => Partial<Item>,
    targets: Table<Item>,
    keys: readonly ((item: Item) => string)[],
  ): IdLookup {
    const [ids, free] = [new Map<string, string>(), new Map(targets)];
    for (const keyOf of keys) {
      const byKey = groupBy(free.values(), keyOf);
      for (const [id, item] of items) {
        const target = ids.has(id) ? undefined : byKey.get(keyOf({ ...item, ...translate(item) }))?.shift();
        if (target && free.delete(target.id)) ids.set(id, target.id);
      }
    }
    for (const id of items.keys()) {
      if (ids.has(id)) continue;
      const next = nextId(design, id, unused);
      unused.add(next);
      ids.set(id, next);
    }
    return (id) => ids.get(id) ?? id;
  }
  const own = reading.design;
  const nodes = match<DesignNode>(own.nodes, ({ id }) => ({ id: likelyIdOf(id) }), design.nodes, [
    (node) => `${node.id} ${nameKeyOf(node)}`,
    nameKeyOf,
    ...(followsRenames ? [({ id }: DesignNode) => id] : []),
  ]);
  const endsOf = ({ source, target }: DesignEdge) => ({ source: nodes(source), target: nodes(target) });
  const edges = match<DesignEdge>(own.edges, endsOf, design.edges, [
    ({ source, target, name }) => `${source} ${target} ${name}`,
    ({ source, target }) => `${source} ${target}`,
  ]);
  const journeys = match<Journey>(own.journeys, ({ source }) => ({ source: nodes(source) }), design.journeys, [
    ({ source, name }) => `${source} ${name}`,
    nameKeyOf,
    // A guessed operation can change, and the journey's name with it.
    ({ source, name, guessed }) => `${source} ${guessed?.["operation"] ?? name}`,
    ({ source, operation = "read", route }) => `${source} ${operation} ${route === undefined}`,
  ]);
  const contentsOf = ({ members = [], journey }: View) => ({
    members: members.map(nodes),
    ...(journey && { journey: journeys(journey) }),
  });
  const views = match<View>(own.views, contentsOf, design.views, [
    ({ name, members }) => `${name} ${members}`,
    nameKeyOf,
    // The remaining views were renamed.
    () => "",
  ]);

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
      views: bind(own.views, (view) => ({ id: views(view.id), ...contentsOf(view) })),
      journeys: bind(own.journeys, ({ id, route }) => ({
        id: journeys(id),
        ...(route && {
          route: route.map(({ caller, calls }) => ({
            caller: nodes(caller),
            calls: calls.map((call) => ({ ...withReferences(call), edge: edges(call.edge) })),
          })),
        }),
      })),
    },
    mentions: [...mentions.values()],
    links: reading.links.map(({ edge, arrow, from, to }) => ({
      edge: edges(edge),
      arrow,
      from: bound(from),
      to: bound(to),
    })),
    blocks: reading.blocks.map((block) => ({ ...block, journey: journeys(block.journey) })),
    ids: [...own.nodes.keys()]
      .map((inText) => ({ inText, id: nodes(inText) }))
      .filter(({ inText, id }) => inText !== id),
  };
}
