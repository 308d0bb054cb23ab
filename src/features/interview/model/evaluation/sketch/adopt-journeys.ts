import { isRoutesOnly } from "#src/analysis/editing/journeys/implied-calls.ts";
import { keepJourneyCalls } from "#src/analysis/editing/journeys/keep-journey-calls.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { compareNames } from "#src/analysis/inference/names/role-hints.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { nodeName } from "#src/core/design/names.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { definedFields, indexById, mapValues } from "#src/core/util/collections.ts";
import { matchClients, withClocks } from "./match-clients.ts";

/**
 * Gives a design the question's journeys if it lacks any, as a design from a text file does. They replace the journeys
 * of the clients that they start at, and take their routes.
 */
export function adoptJourneys(sketch: Design, spec: Design): Design {
  const missing = [...spec.journeys.values()].filter(({ id }) => !sketch.journeys.has(id));
  if (missing.length === 0) return sketch;
  const design = withClocks(sketch, spec);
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
