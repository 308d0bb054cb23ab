import type { Design, DesignEdge, DesignNode, JsonValue, Table } from "#src/core/design/document.ts";
import { type Guessable, guessedValues, originRateRule, userSettings } from "#src/core/design/guesses.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { settleShapes } from "#src/core/design/style/shapes.ts";
import { indexById } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { inferTraffic } from "./infer-traffic.ts";
import { forwards, roleOf } from "./sketch.ts";

/**
 * Reruns inference after an edit, but changes a stored guess only if the edit changes what the rules would guess. Other
 * guesses stay, even if the rules would now guess otherwise.
 */
export function updateGuesses(before: Design, drawn: Design): Design {
  const edited = settleShapes(drawn);
  const inferred = inferTraffic(edited);
  if (inferred === edited) return edited;
  const unedited = inferTraffic(before);
  const added = [...edited.journeys.values()].filter(({ id }) => !before.journeys.has(id));
  const settled = new Set(
    [...before.journeys.values()].flatMap(({ source }) => {
      const mix = mixOf(inferred, source);
      const isKept = mix === mixOf(unedited, source) && !added.some((journey) => journey.source === source);
      const stored = mixOf(before, source);
      if (!isKept || mix === stored) return [];
      return !stored.includes("write") && gainsWriteCall(unedited, inferred, source) ? [] : source;
    }),
  );
  const [old, after] =
    settled.size === 0 ? [unedited, inferred] : [inferTraffic(before, settled), inferTraffic(edited, settled)];
  if (old === before) return after;

  const isAffected = (table: "nodes" | "edges", { id }: DesignNode | DesignEdge): boolean => {
    const [first, second] = [old[table].get(id), after[table].get(id)];
    return first === undefined || second === undefined || !sameJson(readingOf(first), readingOf(second));
  };
  const affected = [...after.edges.values()].filter((edge) => isAffected("edges", edge));
  // The shares of a router's or client's targets are only valid together.
  const routers = new Set(affected.flatMap(({ source }) => (isForwarder(after, source) ? source : [])));
  // A command can run inference itself, and then its record no longer has the stored guesses.
  const isStored = (table: "nodes" | "edges", { id }: DesignNode | DesignEdge): boolean =>
    sameJson(guessedValues(before[table].get(id) ?? {}), guessedValues(edited[table].get(id) ?? {}));
  // This hit ratio is fitted again after each edit, and must not outlast the rate.
  const isFitted = ({ id }: DesignNode): boolean => edited.nodes.get(id)?.guessed?.["hitRatio"] === originRateRule;
  return {
    ...after,
    nodes: keep(
      after.nodes,
      edited.nodes,
      (node) => !isAffected("nodes", node) && isStored("nodes", node) && !isFitted(node),
    ),
    edges: keep(
      after.edges,
      edited.edges,
      (edge) => !routers.has(edge.source) && !isAffected("edges", edge) && isStored("edges", edge),
    ),
  };
}

function mixOf({ journeys }: Design, client: string): string {
  return [...journeys.values()]
    .flatMap(({ source, operation = "read" }) => (source === client ? operation : []))
    .join();
}

/** Whether an edit gave a client a connection that only writes use. Without writes, every read would use it. */
function gainsWriteCall(before: Design, after: Design, client: string): boolean {
  const isForWrites = (edge: DesignEdge | undefined): boolean => edge?.settings?.["condition"] === "write";
  const reached = reachableFrom([client], (id) => edgesFrom(after, id).map(({ target }) => target));
  return [...after.edges.values()].some(
    (edge) => reached.has(edge.source) && isForWrites(edge) && !isForWrites(before.edges.get(edge.id)),
  );
}

/** Explicit values that an outdated guess would multiply or contradict. */
const shareKeys = ["calls", "ratePerSecond", "weight", "condition", "hitRatio"];

function readingOf(record: Guessable): JsonValue {
  const explicit = userSettings(record);
  return [guessedValues(record), shareKeys.map((key) => explicit[key] ?? null)];
}

function isForwarder({ nodes }: Design, id: string): boolean {
  const kind = nodes.get(id)?.kind ?? "";
  return forwards({ kind, role: roleOf(kind) });
}

function keep<Item extends { readonly id: string }>(
  inferred: Table<Item>,
  stored: Table<Item>,
  isKept: (item: Item) => boolean,
): Table<Item> {
  return indexById([...inferred.values()].map((item) => (isKept(item) && stored.get(item.id)) || item));
}
