import type { Design, Scenario } from "#src/core/design/document.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyLabel, namesIn, nodeName, nodeNames, unusedName } from "#src/core/design/names.ts";
import { descendantsOf, edgesTo } from "#src/core/design/queries.ts";
import type { View } from "#src/core/design/views/view.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { lookUpAll, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { callersPrefix, viewNameFor } from "./generated-name.ts";
import { diagramOf, withDiagramLayout } from "./view-diagram.ts";
import { shownNodeIds, withNeighbors } from "./view-members.ts";

/** A view's name and members, before it has an ID and a layout. */
export type ViewSubject = Omit<View, "id"> & { readonly name: string };

/** Returns an unsaved view with an unused ID and name, laid out to fit `target`. */
export function createView(design: Design, subject: ViewSubject, target?: Size): View {
  const name = unusedName(subject.name.slice(0, limits.labelLength - 4), namesIn(design.views));
  // The ID tells unsaved views apart, but must not keep a name that's later replaced.
  const id = nextId(design, `view ${checksum(name).slice(-4)}`);
  const view = { ...subject, id, name };
  return withDiagramLayout(design, view, diagramOf(design, view, target));
}

export function selectionSubject(design: Design, members: readonly string[]): ViewSubject {
  return { name: viewNameFor(nodeNames(design, members)), members };
}

export function neighborsSubject(design: Design, ids: readonly string[]): ViewSubject {
  return { ...selectionSubject(design, ids), members: withNeighbors(design, ids) };
}

export function journeySubject(design: Design, journey: string): ViewSubject {
  return { name: journeyLabel(design, journey), journey };
}

/** The collapsed groups inside it stay collapsed, so that users drill down one level at a time. */
export function groupSubject(design: Design, group: string): ViewSubject {
  const inner = lookUpAll(design.nodes, descendantsOf(design, group));
  return {
    name: nodeName(design, group),
    group,
    nodes: inner.flatMap(({ id, collapsed }) => (collapsed ? { id, collapsed } : [])),
  };
}

/**
 * Has what a saved scenario changes, with its neighbors and all its callers. A question about all traffic, or about a
 * zone that isn't drawn, has every component.
 */
export function questionSubject(design: Design, scenario: Scenario): ViewSubject {
  const { question, effects = [] } = scenario;
  const changes: readonly { target?: string; journey?: string }[] = question?.type === "swap" ? [question] : effects;
  const all = [...design.nodes.keys()];
  const routeOf = (journey: string): ReadonlySet<string> => shownNodeIds(design, { id: "", journey });
  const members = changes.flatMap(({ target = "", journey }) => {
    if (journey) return [...routeOf(journey)].filter((id) => descendantsOf(design, id).length === 0);
    const id = design.edges.get(target)?.target ?? target;
    const callers = reachableFrom([id, ...descendantsOf(design, id)], (callee) =>
      edgesTo(design, callee).map(({ source }) => source),
    );
    // A shared gateway also has callers whose requests never get here.
    const routes = [...design.journeys.keys()].map(routeOf).filter((route) => route.has(id));
    const affected = [...callers].filter((caller) => routes.length === 0 || routes.some((route) => route.has(caller)));
    return design.nodes.has(id) ? [...affected, ...withNeighbors(design, [id])] : all;
  });
  const targets = changes.flatMap(
    ({ target = "" }) => design.edges.get(target)?.target ?? design.nodes.get(target)?.id ?? [],
  );
  return {
    name: targets.length > 0 ? callersPrefix + selectionSubject(design, unique(targets)).name : "Impact",
    members: members.length > 0 ? unique(members) : all,
    scenario: scenario.id,
  };
}
