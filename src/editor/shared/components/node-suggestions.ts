import { catalog, kindTitle } from "#library/catalog.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import {
  type ComponentChoice,
  type ComponentEntry,
  searchComponents,
} from "#src/core/component-api/component-search.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import type { Role } from "#src/core/component-api/visit-context.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { distanceBetween } from "#src/core/design/geometry/box.ts";
import { absolutePosition, connectedNodeIds, edgesFrom } from "#src/core/design/queries.ts";
import { minBy, unique } from "#src/core/util/collections.ts";
import { matchesAllTerms, normalizeForSearch } from "#src/core/util/search-match.ts";
import { isCallable } from "./node-creation.ts";
import { successorsByKind } from "./successors-by-kind.ts";

export interface NodeSuggestion {
  /** Unique within its list. */
  readonly key: string;
  readonly title: string;
  /** Explains why the suggestion matches, if the title doesn't make that clear. */
  readonly hint: string;
  readonly kind: string;
  /** Either an existing node, or a component to create with an optional name. */
  readonly selection: { readonly existingId: string } | { readonly component: ComponentChoice; readonly name?: string };
  /** Set if the query exactly matches a name of this product or component type. */
  readonly named?: ComponentEntry["named"];
}

/** Fallback next-component suggestions by role, for types that call fewer than two other types in the templates. */
const successorsByRole: Readonly<Record<Role, readonly string[]>> = {
  source: ["load-balancer", "service", "cdn"],
  router: ["service"],
  server: ["relational-database", "cache", "queue", "service", "external-api"],
  broker: ["worker", "stream-processor", "service"],
  store: ["read-replica", "stream", "object-storage"],
  replica: [],
  cache: ["relational-database"],
  external: [],
  container: [],
};

const maxUsualSuggestions = 5;
const maxExistingMatches = 4;
const maxSearchResults = 6;
export const plainKind = "undecided";

/**
 * Returns the component types that usually follow a node, most likely first. Types that it already calls are listed
 * last.
 */
export function likelySuccessorKinds(design: Design, from: string): readonly string[] {
  const kind = design.nodes.get(from)?.kind ?? "";
  const templateSuccessors = successorsByKind[kind]?.split(" ") ?? [];
  const role = catalog.get(kind)?.role ?? "server";
  // Don't count dead-letter queues, which aren't a next step for normal requests.
  const needsFallback = templateSuccessors.filter((next) => next !== "dead-letter-queue").length < 2;
  const likely = needsFallback ? unique([...templateSuccessors, ...successorsByRole[role]]) : templateSuccessors;
  const called = new Set(edgesFrom(design, from).map(({ target }) => design.nodes.get(target)?.kind));
  return [...likely.filter((next) => !called.has(next)), ...likely.filter((next) => called.has(next))].slice(
    0,
    maxUsualSuggestions,
  );
}

/** Returns component types sorted by title, for users who browse instead of typing. */
export function allSuggestions(isListed: (kind: string) => boolean = isCallable): readonly NodeSuggestion[] {
  return [...catalog.values()]
    .filter(({ id }) => isListed(id))
    .map(({ id, title }) => newNodeSuggestion({ kind: id }, title, ""))
    .sort((one, other) => one.title.localeCompare(other.title, "en"));
}

/** Searches all component types, including those that can't be called, such as clients and groups. */
export function searchAllSuggestions(query: string): readonly NodeSuggestion[] {
  return searchSuggestions(query, () => true);
}

/**
 * Suggests what to connect next, best first. For an empty query, it returns the usual successors, the nearest
 * unconnected node, and a plain box. Otherwise, it returns existing nodes whose names start with the query, matching
 * types and products, and a box named after the query, which comes first if that name has a type.
 * @param from The calling node, or null if there's no caller.
 */
export function suggestNextNodes(design: Design, from: string | null, query: string): readonly NodeSuggestion[] {
  const others = [...design.nodes.values()].filter((node) => node.id !== from && isCallable(node.kind));
  return normalizeForSearch(query) === ""
    ? defaultSuggestions(design, from, others)
    : suggestionsForQuery(others, query);
}

function defaultSuggestions(
  design: Design,
  from: string | null,
  others: readonly DesignNode[],
): readonly NodeSuggestion[] {
  const likelySuccessors = (from === null ? successorsByRole.source : likelySuccessorKinds(design, from)).map((kind) =>
    newNodeSuggestion({ kind }, kindTitle(kind), ""),
  );
  const near = from === null ? undefined : nearestUncalled(design, from, others);
  return [
    ...likelySuccessors,
    ...(near === undefined ? [] : [existingNodeSuggestion(near)]),
    newNodeSuggestion({ kind: plainKind }, "Plain box", ""),
  ];
}

function suggestionsForQuery(others: readonly DesignNode[], query: string): readonly NodeSuggestion[] {
  const normalizedQuery = normalizeForSearch(query);
  const existing = others
    .filter(({ id, name = id }) => normalizeForSearch(name).startsWith(normalizedQuery))
    .slice(0, maxExistingMatches);
  const found = searchSuggestions(query, (kind) => isCallable(kind) && kind !== plainKind);
  const name = query.trim();
  const typed = {
    ...newNodeSuggestion({ kind: plainKind }, `“${name}”`, "plain box, set type later"),
    selection: { component: { kind: plainKind }, name },
  };
  const onCanvas = existing.map(existingNodeSuggestion);
  const kind = kindOfFullName(name, found);
  if (kind === null) return [...onCanvas, ...found, typed];
  return [...onCanvas, { ...typed, kind, hint: kindTitle(kind) }, ...found];
}

/** Returns the type of a name of several words, such as "Cloud DNS", unless a search result has that very name. */
function kindOfFullName(name: string, found: readonly NodeSuggestion[]): string | null {
  const words = normalizeForSearch(name);
  if (!words.includes(" ") || found.some(({ title }) => normalizeForSearch(title) === words)) return null;
  const { kind } = parseName(name);
  return kind !== null && isCallable(kind) ? kind : null;
}

/** Searches component types and products, best match first. */
function searchSuggestions(query: string, isAllowed: (kind: string) => boolean): readonly NodeSuggestion[] {
  return (
    searchComponents(catalog.values(), query)
      // Ignore matches in the middle of a word.
      .filter(
        ({ title, hint, named }) =>
          named !== null || matchesAllTerms(`${title} ${hint}`, normalizeForSearch(query).split(" ")),
      )
      .filter(({ choice }) => isAllowed(choice.kind))
      .map(({ choice, title, hint, named }) => ({
        ...newNodeSuggestion(choice, choice.preset === undefined ? title : productName(title), hint),
        named,
      }))
      // If a product has presets for several sizes, list only the first.
      .filter(({ title }, index, all) => all.findIndex((other) => other.title === title) === index)
      .slice(0, maxSearchResults)
  );
}

function newNodeSuggestion(component: ComponentChoice, title: string, hint: string): NodeSuggestion {
  return {
    key: `${component.kind} ${component.preset ?? component.product ?? ""}`,
    title,
    hint,
    kind: component.kind,
    selection: { component },
  };
}

function existingNodeSuggestion({ id, kind, name = id }: DesignNode): NodeSuggestion {
  return { key: `existing node ${id}`, title: name, hint: "on canvas", kind, selection: { existingId: id } };
}

function nearestUncalled(design: Design, from: string, others: readonly DesignNode[]): DesignNode | undefined {
  const start = absolutePosition(design, from);
  if (start === null) return undefined;
  const connectedIds = connectedNodeIds(design, from);
  const distances = others.flatMap((node) => {
    const at = connectedIds.has(node.id) ? null : absolutePosition(design, node.id);
    return at === null ? [] : { node, distance: distanceBetween(start, at) };
  });
  return minBy(distances, ({ distance }) => distance)?.node;
}
