import { omit } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignEdge, DesignNode, Table } from "#src/core/design/document.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";

/** Removes the marks of an import's guessed flow, by default from every record. */
export function confirmFlow(design: Design, isConfirmed = (_: DesignNode | DesignEdge): boolean => true): Design {
  function confirm<Item extends DesignNode | DesignEdge>(table: Table<Item>): Table<Item> {
    const marked = [...table.values()].filter((item) => item.unconfirmed && isConfirmed(item));
    const confirmed = marked.map((item) => omit(item, "unconfirmed") as Item);
    return marked.length === 0 ? table : indexById([...table.values(), ...confirmed]);
  }
  const [nodes, edges] = [confirm(design.nodes), confirm(design.edges)];
  return nodes === design.nodes && edges === design.edges ? design : { ...design, nodes, edges };
}

/**
 * Confirms a client whose connections an edit redrew, and a component that it gave a caller. Text can't remove a
 * connection, so this also removes a guessed or proposed one that the text states with no calls.
 */
export function confirmRedrawnFlow(before: Design, after: Design): Design {
  // An update from the source isn't the user's decision, and neither is the loss of a deleted component's connections.
  const added = [...after.edges.values()].filter(
    (edge) => !(before.edges.has(edge.id) || edge.unconfirmed || edge.from),
  );
  const cut = [...before.edges.values()].filter(({ id, source, target }) => {
    const edge = after.edges.get(id);
    return after.nodes.has(target) && (edge?.source !== source || edge.target !== target);
  });
  const callers = new Set([...added, ...cut].flatMap(({ source, drawnOnly }) => (drawnOnly ? [] : source)));
  const confirmed = confirmFlow(after, (item) =>
    item.unconfirmed === "caller"
      ? added.some(({ target }) => target === item.id)
      : callers.has(item.unconfirmed === "entry" ? item.source : item.id),
  );
  const rejected = [...after.edges.values()].filter(({ id, target, unconfirmed, settings }) => {
    const mark = (before.edges.get(id) ?? before.nodes.get(target))?.unconfirmed;
    return settings?.["calls"] === 0 && !unconfirmed && mark && mark !== "shares";
  });
  return (rejected[0] && valueOrNull(removeItems(confirmed, { ids: idsOf(rejected) }))) ?? confirmed;
}
