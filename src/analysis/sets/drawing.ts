import type { Catalog, ComponentKind } from "#src/core/component-api/kind.ts";
import { type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { isShape } from "#src/core/design/style/shapes.ts";
import { memoize } from "#src/core/util/memoize.ts";

/** A component, with its type and its connections. */
export interface Box {
  readonly node: DesignNode;
  readonly kind: ComponentKind;
  readonly outgoing: Arrow[];
  readonly incoming: Arrow[];
}

export interface Arrow {
  readonly edge: DesignEdge;
  readonly source: Box;
  readonly target: Box;
  /** Whether it gets only a part of its caller's requests, by its own setting or in a journey's route. */
  readonly isShare: boolean;
}

/** The components and connections that aren't display-only, in file order. */
export interface Drawing {
  readonly boxes: ReadonlyMap<string, Box>;
  readonly arrows: readonly Arrow[];
}

export const drawingOf = memoize((design: Design, catalog: Catalog): Drawing => {
  const boxes = new Map<string, Box>();
  for (const node of design.nodes.values()) {
    const kind = catalog.get(node.kind);
    if (kind !== undefined && !isShape(node)) boxes.set(node.id, { node, kind, outgoing: [], incoming: [] });
  }
  const arrows: Arrow[] = [];
  for (const edge of design.edges.values()) {
    const source = boxes.get(edge.source);
    const target = boxes.get(edge.target);
    if (source === undefined || target === undefined || edge.drawnOnly === true) continue;
    const arrow = { edge, source, target, isShare: isShare(design, edge) };
    arrows.push(arrow);
    source.outgoing.push(arrow);
    target.incoming.push(arrow);
  }
  return { boxes, arrows };
});

export function nameTokensOf({ node }: Box): Tokens {
  return tokenize(recordName(node));
}

/** Whether inference decides all of these settings: the user neither set them nor wrote them in the label. */
export function isLeftOpen({ settings = {}, guessed }: DesignEdge, keys: readonly string[]): boolean {
  if (guessed === undefined) return false;
  return keys.every((key) => (Object.hasOwn(guessed, key) ? guessed[key] !== "label" : !Object.hasOwn(settings, key)));
}

const sharesInRoutes = memoize((journeys: Design["journeys"]): ReadonlySet<string> => {
  const listed = [...journeys.values()].flatMap(({ route = [] }) => route.flatMap(({ calls }) => calls));
  return new Set(listed.flatMap(({ edge, calls = 1 }) => (calls > 0 && calls < 1 ? edge : [])));
});

export function isShare({ journeys }: Design, { id, settings }: DesignEdge): boolean {
  if (sharesInRoutes(journeys).has(id)) return true;
  const calls = settings?.["calls"] ?? 1;
  const counts = (typeof calls === "object" ? Object.values(calls) : [calls]).map(Number);
  return counts.some((count) => count > 0) && counts.every((count) => count < 1);
}

/** Returns the box that replicates to a replica. Undefined for any other box. */
export function upstreamOf({ kind, incoming }: Box): Box | undefined {
  if (kind.role !== "replica") return undefined;
  const isReplication = ({ edge, source }: Arrow): boolean => {
    const mode = edge.settings?.["mode"];
    return mode === undefined ? isStoreRole(source.kind.role) : mode === "replication";
  };
  return incoming.find(isReplication)?.source;
}
