import { compareNames, isNamedLike } from "#src/analysis/inference/names/role-hints.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { callsFrom, edgesTo, journeySources } from "#src/core/design/queries.ts";
import { unique } from "#src/core/util/collections.ts";
import { categoryOf } from "../node-queries.ts";

/** Tests whether a component of the design is the question's client with the ID `source`. */
type Rule = (source: string, node: DesignNode) => boolean;

const isClient = (node: DesignNode): boolean => categoryOf(node) === "source";

function compareToClient(spec: Design, source: string, node: DesignNode): ReturnType<typeof compareNames> {
  return compareNames(spec.nodes.get(source) ?? { id: source }, node);
}

/** Returns true for a client that stands for a timer, such as "Rule scheduler". */
function isClock(spec: Design, source: string): boolean {
  const client = spec.nodes.get(source);
  return client !== undefined && isNamedLike(client, "task-scheduler");
}

/** Returns true if the name shares a word with this client's journeys, and with no other client's. */
function isNamedForJourneys(spec: Design, source: string, node: DesignNode): boolean {
  const journeys = [...spec.journeys.values()].filter((journey) => compareNames(journey, node) !== "different");
  return journeys.length > 0 && journeys.every((journey) => journey.source === source);
}

/** Returns the components that requests could start at. */
function findRoots(design: Design, spec: Design): readonly DesignNode[] {
  const sources = journeySources(spec);
  // A push to a client can make it look like a service.
  const isPushedTo = (node: DesignNode): boolean =>
    isGuessed(node, "kind") &&
    isNamedLike(node, "client") &&
    sources.some((source) => compareToClient(spec, source, node) === "same");
  const isUncalled = ({ id }: DesignNode): boolean =>
    callsFrom(design, id).length > 0 && edgesTo(design, id).every(({ drawnOnly }) => drawnOnly === true);
  return [...design.nodes.values()].filter((node) => isClient(node) || isPushedTo(node) || isUncalled(node));
}

/** A sketch shows scheduled work as a job that nothing calls, so this adds the question's timer in front of it. */
export function withClocks(design: Design, spec: Design): Design {
  const roots = findRoots(design, spec);
  const nodes = new Map(design.nodes);
  const edges = new Map(design.edges);
  for (const source of unique(journeySources(spec))) {
    const clock = spec.nodes.get(source);
    const named = roots.filter(
      (node) => compareToClient(spec, source, node) !== "different" || isNamedForJourneys(spec, source, node),
    );
    const isDrawn = named.some((node) => isClient(node) || compareToClient(spec, source, node) === "same");
    const job = named[0] ?? roots.find(({ kind }) => kind === "task-scheduler");
    if (clock === undefined || job === undefined || isDrawn || !isClock(spec, source)) continue;
    const id = nextId({ ...design, nodes, edges }, source);
    nodes.set(id, { ...clock, id });
    const edgeId = nextId({ ...design, nodes, edges }, `${id}-${job.id}`);
    edges.set(edgeId, { id: edgeId, source: id, target: job.id });
  }
  return { ...design, nodes, edges };
}

/** Maps the question's clients to the design's: by journey or ID, by name, by a shared word, and then in order. */
export function matchClients(design: Design, spec: Design): Map<string, string> {
  const required = unique(journeySources(spec));
  const roots = findRoots(design, spec);
  const rules: readonly Rule[] = [
    (source, { id }) =>
      [...spec.journeys.values()].some(
        (journey) => journey.source === source && design.journeys.get(journey.id)?.source === id,
      ),
    (source, node) => compareToClient(spec, source, node) === "same",
    (source, node) => node.id === source && isClient(node),
    (source, node) => isClient(node) && compareToClient(spec, source, node) === "similar",
    (source, node) => isClient(node) && isNamedForJourneys(spec, source, node),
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
  const people = [...matches].filter(([source]) => matches.size === 1 || !isClock(spec, source));
  const [only, ...others] = people.map(([, id]) => id);
  if (only === undefined || others.length > 0) return matches;
  return new Map(required.map((source) => [source, matches.get(source) ?? only]));
}
