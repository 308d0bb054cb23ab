import { Chart, setPlainShape } from "../chart/chart.ts";
import { addNode, describeElement, describeRelationship, sizesOf } from "./describe-elements.ts";
import { type Element, lineage, type Relationship, type Workspace } from "./workspace.ts";

/** A workspace with more unrelated systems than this includes a company's whole inventory. */
const maxUnrelatedSystems = 20;

/** Returns true for the systems and containers that a view opens to show their children. */
type IsExpanded = (element: Element) => boolean;

/** Returns the element that stands for another in a view: the outermost one around it that isn't expanded. */
function visibleElement(element: Element, isExpanded: IsExpanded): Element {
  return lineage(element).findLast((ancestor) => !isExpanded(ancestor)) ?? element;
}

/**
 * Moves the ends of the model's relationships to the elements that a view shows. Leaves out a relationship that only
 * repeats another one at a different level.
 */
export function liftRelationships({ relationships }: Workspace, isExpanded: IsExpanded): readonly Relationship[] {
  const pairOf = (source: Element, target: Element): string => `${source.key}\n${target.key}`;
  const lifted = relationships
    .filter(({ source, target }) => source.environment + target.environment === "")
    .map((original) => {
      const [source, target] = [
        visibleElement(original.source, isExpanded),
        visibleElement(original.target, isExpanded),
      ];
      return { ...original, source, target, isDirect: source === original.source && target === original.target };
    })
    .filter(({ source, target }) => !lineage(source).includes(target) && !lineage(target).includes(source));
  const implied = new Set(
    lifted.flatMap(({ source, target }) =>
      lineage(source)
        .slice(0, 3)
        .flatMap((from) =>
          lineage(target)
            .slice(0, 3)
            .map((to) => pairOf(from, to)),
        )
        .slice(1),
    ),
  );
  const covered = new Set(
    lifted.filter(({ isDirect }) => isDirect).map(({ source, target }) => pairOf(source, target)),
  );
  return lifted.filter(({ source, target, isDirect }) => {
    const pair = pairOf(source, target);
    const isRepeat = implied.has(pair) || (!isDirect && covered.has(pair));
    covered.add(pair);
    return !isRepeat;
  });
}

/**
 * Draws the model at one level.
 * @param options.environment the deployment environment that gives the instance counts
 * @param options.focus if set, the chart shows only this element's children and their neighbors
 */
export function drawStaticView(
  workspace: Workspace,
  isExpanded: IsExpanded,
  { environment, focus }: { readonly environment?: string | undefined; readonly focus?: Element } = {},
): Chart {
  const chart = new Chart();
  const isInFocus = (element: Element): boolean => focus === undefined || lineage(element).includes(focus);
  const relationships = liftRelationships(workspace, isExpanded).filter(
    ({ source, target }) => isInFocus(source) || isInFocus(target),
  );
  const neighbors = new Set(relationships.flatMap(({ source, target }) => [...lineage(source), ...lineage(target)]));
  const deployed = workspace.elements.filter((element) => element.environment === environment);
  const instances = Map.groupBy(deployed, (element) => element.instanceOf);
  const unrelated = new Set(
    workspace.elements.filter(
      (element) => element.type === "system" && element.children.length === 0 && !neighbors.has(element),
    ),
  );
  for (const element of workspace.elements) {
    const isShown = isInFocus(element) || neighbors.has(element) || lineage(focus).includes(element);
    if (element.environment !== "" || visibleElement(element, isExpanded) !== element || !isShown) continue;
    const node = addNode(chart, element, element.parent);
    node.isGroup = isExpanded(element);
    describeElement(workspace, node, element);
    if (unrelated.size > maxUnrelatedSystems && unrelated.has(element)) setPlainShape(node);
    // A database's second instance is usually a standby, which the deployment page shows.
    if (node.shapeKind === undefined) node.sizes = sizesOf(instances.get(element) ?? []);
  }
  for (const relationship of relationships)
    chart.connect({
      ...describeRelationship(workspace, relationship),
      source: relationship.source.key,
      target: relationship.target.key,
    });
  return chart;
}
