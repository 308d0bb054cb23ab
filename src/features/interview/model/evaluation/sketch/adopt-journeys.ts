import { isRoutesOnly } from "#src/analysis/editing/journeys/implied-calls.ts";
import { keepJourneyCalls } from "#src/analysis/editing/journeys/keep-journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { compareNames, isNamedLike } from "#src/analysis/inference/names/role-hints.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { nodeName } from "#src/core/design/names.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { callsFrom, edgesTo, journeySources } from "#src/core/design/queries.ts";
import { definedFields, indexById, mapValues, unique } from "#src/core/util/collections.ts";
import { categoryOf } from "../node-queries.ts";

/**
 * Gives a design the question's journeys if it lacks any, as a design from a text file does. They replace the journeys
 * of the clients that they start at, and take their routes.
 */
export function adoptJourneys(design: Design, spec: Design): Design {
  const missing = [...spec.journeys.values()].filter(({ id }) => !design.journeys.has(id));
  if (missing.length === 0) return design;
  const clients = matchClients(design, spec);
  // Quotes keep a name such as "LB & gateway" in one piece, but its type is still to be guessed.
  const nodes = mapValues(design.nodes, (node) =>
    node.kind === "undecided" ? { ...node, guessed: { ...node.guessed, kind: "name" } } : node,
  );
  for (const source of new Set(missing.map((journey) => journey.source))) {
    const required = spec.nodes.get(source);
    if (required === undefined) continue;
    const id = clients.get(source) ?? nextId({ ...design, nodes }, source);
    const { name = nodeName(spec, source), position } = nodes.get(id) ?? {};
    nodes.set(id, { ...required, id, name, ...(position && { position }) });
    clients.set(source, id);
  }
  const sources = new Set(clients.values());
  const kept = [...design.journeys.values()].filter(({ id, source }) => spec.journeys.has(id) || !sources.has(source));
  const adopted = missing.map((journey) => ({ ...journey, source: clients.get(journey.source) ?? journey.source }));
  const replaced = [...design.journeys.values()].filter((journey) => journey.route && !kept.includes(journey));
  const routed = withRoutes(adopted, replaced);
  const journeys = indexById([...kept, ...routed]);
  // If arrows only point at a client, they show the data that it fetches.
  const asCall = ({ drawnOnly: _, ...edge }: DesignEdge): DesignEdge => ({
    ...edge,
    source: edge.target,
    target: edge.source,
    guessed: {},
  });
  const isFetch = ({ target }: DesignEdge): boolean => sources.has(target) && callsFrom(design, target).length === 0;
  const edges = mapValues(design.edges, (edge) => openToGuesses(isFetch(edge) ? asCall(edge) : edge, journeys));
  const result = inferTraffic(clearBrokenLinks({ ...design, nodes, edges, journeys }));
  return routed.every(({ route }) => route) ? result : shareRouteEdges(result);
}

/** Gives each journey the route of the only one that matches it: by name, by a shared word, and then by operation. */
function withRoutes(required: readonly Journey[], typed: readonly Journey[]): readonly Journey[] {
  const hasSameOperation = (a: Journey, b: Journey): boolean => (a.operation ?? "read") === (b.operation ?? "read");
  const rules: readonly (typeof hasSameOperation)[] = [
    (a, b) => compareNames(a, b) === "same",
    (a, b) => hasSameOperation(a, b) && [a, { id: a.id }].some((named) => compareNames(named, b) !== "different"),
    hasSameOperation,
  ];
  const matches = new Map<Journey, Journey>();
  for (const rule of rules)
    for (const journey of required) {
      const isMatch = (a: Journey, b: Journey): boolean =>
        !matches.has(a) && ![...matches.values()].includes(b) && a.source === b.source && rule(a, b);
      const [match, rival] = typed.filter((each) => isMatch(journey, each));
      if (match && !rival && required.filter((each) => isMatch(each, match)).length === 1) matches.set(journey, match);
    }
  return required.map((journey) => ({
    ...omit(journey, "route"),
    ...definedFields({ route: matches.get(journey)?.route }),
  }));
}

/** Lets the journeys that have no route use the connections that journey blocks added. */
function shareRouteEdges(design: Design): Design {
  const edges = mapValues(design.edges, (edge) =>
    isRoutesOnly(edge) ? { ...edge, settings: omit(edge.settings ?? {}, "calls") } : edge,
  );
  const routedIds = [...design.journeys.values()].flatMap(({ id, route }) => (route ? id : []));
  return keepJourneyCalls(design, inferTraffic({ ...design, edges }), routedIds);
}

/** Turns inference on for an edge, and removes its settings that list a journey that no longer exists. */
function openToGuesses(edge: DesignEdge, journeys: Design["journeys"]): DesignEdge {
  const isStale = (value: unknown): boolean =>
    isPlainRecord(value) && Object.keys(value).some((id) => !journeys.has(id));
  const settings = Object.entries(edge.settings ?? {}).filter(
    ([key, value]) => (key !== "calls" && key !== "work") || isGuessed(edge, key) || !isStale(value),
  );
  return { ...edge, settings: Object.fromEntries(settings), guessed: edge.guessed ?? {} };
}

/** Maps the question's clients to the design's: by journey or ID, by name, by a shared word, and then in order. */
function matchClients(design: Design, spec: Design): Map<string, string> {
  const required = unique(journeySources(spec));
  const roots = [...design.nodes.values()].filter(
    (node) =>
      categoryOf(node) === "source" ||
      // A push to a client can make it look like a service.
      (isGuessed(node, "kind") &&
        isNamedLike(node, "client") &&
        required.some((id) => compareNames(spec.nodes.get(id) ?? { id }, node) === "same")) ||
      (callsFrom(design, node.id).length > 0 && edgesTo(design, node.id).every(({ drawnOnly }) => drawnOnly === true)),
  );
  const compare = (id: string, node: DesignNode): string => compareNames(spec.nodes.get(id) ?? { id }, node);
  const isClient = (node: DesignNode): boolean => categoryOf(node) === "source";
  const rules: readonly ((source: string, node: DesignNode) => boolean)[] = [
    (source, { id }) =>
      [...spec.journeys.values()].some(
        (journey) => journey.source === source && design.journeys.get(journey.id)?.source === id,
      ),
    (source, node) => compare(source, node) === "same",
    (source, node) => node.id === source && isClient(node),
    (source, node) => isClient(node) && compare(source, node) === "similar",
    (_, node) => isClient(node),
    // A name such as "Drivers" isn't recognized as a client, so it has no type yet.
    (_, node) => node.kind === "undecided",
  ];
  const matches = new Map<string, string>();
  for (const isMatch of rules) {
    for (const source of required.filter((id) => !matches.has(id))) {
      const node = roots.find((root) => ![...matches.values()].includes(root.id) && isMatch(source, root));
      if (node !== undefined) matches.set(source, node.id);
    }
  }
  // A sketch often has one client for every kind of user.
  const [only, ...others] = new Set(matches.values());
  if (only !== undefined && others.length === 0) for (const source of required) matches.set(source, only);
  return matches;
}
