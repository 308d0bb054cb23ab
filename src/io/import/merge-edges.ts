import { roleOf } from "#src/analysis/inference/sketch.ts";
import { passThroughPath } from "#src/analysis/paths/pass-through-path.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { nodeName } from "#src/core/design/names.ts";
import { definedFields, keyBy } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Layer } from "./build-nodes.ts";
import { mergeFacts } from "./merge-facts.ts";
import { userRoutedEdgeIds } from "./merge-routes.ts";
import type { Link } from "./orient-connections.ts";
import { factsOf, hasUserValues, importedFactsOf, linkedKeysOf, parseOrigin } from "./provenance.ts";
import type { IsOwn } from "./source-files.ts";
import { withStyle } from "./with-style.ts";

interface BuiltEdge {
  readonly edge: DesignEdge;
  readonly link: Link;
}

/**
 * Adds, changes, and removes the design's connections as the source requires. Also returns the source of each by the ID
 * that it has in the design.
 */
export function mergeEdges(
  design: Design,
  built: readonly BuiltEdge[],
  { current, rows, isMeasured: isSample }: Layer,
  isOwn: IsOwn,
): { readonly design: Design; readonly links: ReadonlyMap<string, Link> } {
  const edges = new Map(design.edges);
  const merged = { ...design, edges };
  const links = new Map<string, Link>();
  const titleOf = ({ source, target }: DesignEdge) => `${nodeName(design, source)} → ${nodeName(design, target)}`;
  const usable = built.filter(({ edge }) => design.nodes.has(edge.source) && design.nodes.has(edge.target));
  const matches = matchEdges(usable, design);
  for (const { edge, link } of usable) {
    const { key, at, isMeasured, guess, evidence } = link.connection;
    const provenance = { from: edge.from ?? "", ...(!isMeasured && { imported: factsOf(edge) }) };
    const mine = matches.get(edge) ?? (isMeasured ? findHop(edge, design, links) : undefined);
    const id = mine?.id ?? nextId(merged, edge.id);
    const row = { id: `${key}\n${edge.id}`, title: titleOf(mine ?? edge), at };
    if (mine === undefined) {
      const [source, target] = [current.nodes.get(edge.source), current.nodes.get(edge.target)];
      const wasRemoved = target && source && isOwn(source) && linkedKeysOf(source).includes(link.target.component.key);
      const reason = wasRemoved ? "You left it out earlier" : (guess ?? (evidence ? `From ${evidence}` : "Connection"));
      // The row of a new component covers its connections.
      const isCovered = source === undefined || target === undefined;
      const isOn = !wasRemoved && (guess === undefined || rows.lostInputs.length === 0);
      if (!isCovered && !rows.change({ ...row, id: `add:${row.id}`, change: "added", reason }, isOn)) continue;
      const { style, steps } = link.connection;
      edges.set(id, { ...withStyle(edge, style), ...(steps && { steps }), id, ...provenance });
    } else if (isMeasured) {
      const { guessed: _, ranges: __, drawnOnly: ___, ...bare } = mine;
      // Traces show how often a call happens, so a declared condition or weight would count twice.
      const { condition, of, weight, calls, order, ...kept } = userSettings(mine);
      // Traces don't show which targets are copies, so a guess about that stays.
      const targetGroup = mine.settings?.["targetGroup"];
      edges.set(id, {
        ...bare,
        settings: { ...kept, ...definedFields({ targetGroup }), ...edge.settings },
      });
    } else {
      const base = isOwn(mine) ? importedFactsOf(mine) : null;
      const { merged: changed, facts } = mergeFacts(mine, edge, { base, row, rows, repair: (item) => item });
      edges.set(
        id,
        base !== null || mine.from === undefined ? { ...changed, ...provenance, imported: facts } : changed,
      );
    }
    links.set(id, link);
  }
  if (isSample) return { design: merged, links };

  const routedIds = userRoutedEdgeIds(current);
  const builtKeys = new Set(usable.map(({ link }) => link.connection.key));
  const ids = [...design.edges.values()].flatMap((edge) => {
    const { id, source, target } = edge;
    if (!isOwn(edge) || links.has(id)) return [];
    // The user moved or copied this connection, or kept a component at its end that the source no longer has.
    const isUsers = [source, target].some((end) => design.nodes.get(end)?.imported === undefined);
    if (isUsers || builtKeys.has(parseOrigin(edge)?.key ?? "")) return [];
    const isEdited = routedIds.has(id) || hasUserValues(edge);
    const reason = `No longer in the source${isEdited ? ", but you changed it" : ""}`;
    if (rows.remove({ id: `remove:${id}`, change: "removed", title: titleOf(edge), reason }, !isEdited)) return [id];
    if (rows.lostInputs.length === 0) edges.set(id, omit(edge, "imported"));
    return [];
  });
  return { design: valueOrNull(removeItems(merged, { ids })) ?? merged, links };
}

/** The first rule ignores the direction, because the user may have reversed the connection. */
const edgeIdentities: readonly ((edge: DesignEdge) => string)[] = [
  (edge) => [parseOrigin(edge)?.key, ...[edge.source, edge.target].sort()].join("\n"),
  ({ source, target, name, drawnOnly }) => [source, target, name, drawnOnly === true].join("\n"),
  ({ source, target, drawnOnly }) => [source, target, drawnOnly === true].join("\n"),
  ({ source, target }) => [source, target].join("\n"),
];

function matchEdges(built: readonly BuiltEdge[], { edges }: Design): ReadonlyMap<DesignEdge, DesignEdge> {
  const matches = new Map<DesignEdge, DesignEdge>();
  const free = new Set(edges.values());
  for (const identityOf of edges.size === 0 ? [] : edgeIdentities) {
    const candidates = keyBy([...free].reverse(), identityOf);
    for (const { edge } of built) {
      const match = matches.has(edge) ? undefined : candidates.get(identityOf(edge));
      if (match !== undefined && free.delete(match)) matches.set(edge, match);
    }
  }
  return matches;
}

/**
 * Finds the connection that carries a measured call through proxies that the traces don't show, so that the call
 * doesn't bypass them. A client's calls divide at the last hop, and a service's calls start at the first.
 */
function findHop(
  { source, target }: DesignEdge,
  design: Design,
  taken: ReadonlyMap<string, Link>,
): DesignEdge | undefined {
  const path = passThroughPath(design, source, target) ?? [];
  const first = path.find((hop) => hop.source === source && hop.target !== target);
  const last = path.find((hop) => hop.source !== source && hop.target === target);
  const isClient = roleOf(design.nodes.get(source)?.kind ?? "") === "source";
  return (isClient ? [last] : [first, last]).find((hop) => hop && !taken.has(hop.id));
}
