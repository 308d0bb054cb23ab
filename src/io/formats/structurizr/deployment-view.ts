import { appendTo } from "#src/core/util/collections.ts";
import { Chart } from "../chart/chart.ts";
import { markUnconditionalCalls } from "../chart/exported-labels.ts";
import { addNode, describeElement, describeRelationship, isExport, sizesOf } from "./describe-elements.ts";
import { liftRelationships } from "./static-view.ts";
import { type Element, lineage, type Relationship, type Workspace } from "./workspace.ts";

/** Draws one deployment environment, with the people and systems that its instances talk to. */
export function drawDeploymentView(workspace: Workspace, environment: string): Chart {
  const chart = new Chart();
  const placed = workspace.elements.filter((element) => element.environment === environment);
  /** A deployment node that only runs one instance isn't drawn around it. */
  const isHost = (element: Element | null): boolean =>
    element?.children.length === 1 && element.children[0]?.type === "instance";
  const instances = new Map<Element, Element[]>();
  for (const element of placed.filter((each) => !isHost(each))) {
    const { instanceOf, parent, type } = element;
    const host = parent !== null && isHost(parent) ? parent : undefined;
    const node = addNode(
      chart,
      host === undefined ? element : { ...element, groups: host.groups },
      host === undefined ? parent : host.parent,
    );
    node.isGroup = type === "deploymentNode";
    describeElement(workspace, node, instanceOf ?? element, host);
    if (!node.isGroup) node.sizes ??= sizesOf([element]) ?? (isExport(workspace) ? { instances: 1 } : undefined);
    if (instanceOf) appendTo(instances, instanceOf, element);
  }
  const connect = (relationship: Relationship, source: Element, target: Element): void => {
    const [from = source, to = target] = [source, target].map((end) => (isHost(end) ? end.children[0] : end));
    for (const end of [from, to])
      if (!chart.nodes.has(end.key)) describeElement(workspace, addNode(chart, end, null), end);
    chart.connect({ ...describeRelationship(workspace, relationship), source: from.key, target: to.key });
  };

  const declared = workspace.relationships.filter(
    ({ source, target }) => source.environment === environment || target.environment === environment,
  );
  /** The infrastructure in front of each element, such as its load balancer. */
  const fronts = new Map<Element | undefined, Element>();
  for (const relationship of declared) {
    const { source, target } = relationship;
    connect(relationship, source, target);
    if (source.type === "infrastructure") fronts.set(isHost(target) ? target.children[0] : target, source);
  }
  const routes = new Set(declared.map(({ source, target }) => `${source.key}\n${target.key}`));
  const deployedSystems = new Set([...instances.keys()].flatMap((element) => element.parent ?? []));
  for (const relationship of liftRelationships(workspace, (element) => deployedSystems.has(element))) {
    const ends = [relationship.source, relationship.target];
    // A container that this environment doesn't run is left out.
    const [sources = [], targets = []] = ends.map(
      (end) => instances.get(end) ?? (end.parent === null && !deployedSystems.has(end) ? [end] : []),
    );
    if (!isExport(workspace) && !ends.some((end) => instances.has(end))) continue;
    for (const source of sources) {
      for (const target of targets.filter((each) => sharesDeploymentGroup(source, each))) {
        const route = routeTo(target, fronts);
        const hasRoute = route.some((hop) => routes.has(`${source.key}\n${hop.key}`));
        // Outside callers enter through the infrastructure.
        if (!hasRoute) connect(relationship, source, source.type === "instance" ? target : (route.at(-1) ?? target));
      }
    }
  }
  for (const element of isExport(workspace) ? workspace.elements : []) {
    const isOutside = element.environment === "" && element.parent === null && element.tags.length > 0;
    if (isOutside && !chart.nodes.has(element.key)) describeElement(workspace, addNode(chart, element, null), element);
  }
  if (isExport(workspace)) markUnconditionalCalls(chart);
  return chart;
}

/** Returns an instance and the infrastructure in front of it, outermost last. */
function routeTo(target: Element, fronts: ReadonlyMap<Element | undefined, Element>): readonly Element[] {
  const route = [target];
  for (
    let next = fronts.get(target);
    next !== undefined && !route.includes(next) && route.length < 10;
    next = fronts.get(next)
  )
    route.push(next);
  return route;
}

function sharesDeploymentGroup(one: Element, other: Element): boolean {
  if (one.type !== "instance" || other.type !== "instance") return true;
  const [first = [], second = []] = [one, other].map((element) =>
    lineage(element).flatMap(({ deploymentGroups }) => deploymentGroups),
  );
  return first.length + second.length === 0 || first.some((group) => second.includes(group));
}
