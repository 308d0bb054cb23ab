import { hasKeys, lookUpAll, sumBy } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "../../import/imported-graph.ts";
import { type Chart, type ChartConnection, type ChartNode, setLabel, setShape } from "../chart/chart.ts";
import { kindsByTitle, readCaption, readConditions, splitClauses, splitStepNumbers } from "../chart/exported-labels.ts";
import { parseLabel } from "../chart/label.ts";
import { displayOnlyTag, exportProperty, nameProperty, unnamedTag } from "./export-marks.ts";
import { type Element, lineage, type Relationship, type Workspace } from "./workspace.ts";

const builtInTag =
  /^(?:Element|Person|Software System|Container|Component|Deployment Node|Infrastructure Node|.* Instance)$/;
/** Matches the tags of Structurizr's cloud themes, such as "Amazon Web Services - RDS". */
const themeTag = /^(?:Amazon Web Services|Microsoft Azure|Google Cloud Platform|Oracle Cloud Infrastructure) - (.+)/;
const externalTag = /external|existing|third.?party|saas/i;

/** Earlier versions exported these descriptions without `unnamedTag`. */
const defaultDescription = /^(?:Calls|Replicates to)(?: \d+)?$/;

export const isExport = ({ properties }: Workspace): boolean => properties.has(exportProperty);

/** Adds a node for `placed` to the chart, inside its groups. */
export function addNode(chart: Chart, placed: Element, parent: Element | null): ChartNode {
  const node = chart.component(placed.key, placed.at);
  node.parent = parent?.key;
  for (const name of placed.groups) {
    const group = chart.component(`${node.parent ?? ""}/group ${name.slice(0, 100)}`, placed.at);
    Object.assign(group, { isGroup: true, parent: node.parent, name: parseLabel(name) });
    node.parent = group.key;
  }
  return node;
}

/**
 * Sets a node's name and the evidence for its type.
 * @param host the deployment node that runs only this element
 */
export function describeElement(workspace: Workspace, node: ChartNode, element: Element, host?: Element): void {
  const { type, name, technology, description, tags, properties, children } = element;
  node.description = parseLabel(description);
  node.link = element.url;
  if (isExport(workspace)) {
    node.name = properties.get(nameProperty) ?? name;
    const clauses = splitClauses(technology);
    node.kind = [clauses[0] ?? "", ...tags].map((title) => kindsByTitle.get(title)).find(Boolean) ?? "client";
    Object.assign(node, readCaption(technology === "" ? tags : clauses));
    return;
  }
  const allTags = [...tags, ...(host?.tags ?? [])].filter((tag) => !builtInTag.test(tag));
  const shapes = lookUpAll(workspace.shapes, tags);
  const shape = shapes.at(-1) ?? "";
  node.tags = [...allTags.filter((tag) => !themeTag.test(tag)), ...(host ? [host.technology, host.name] : [])];
  setLabel(node, name);
  if (node.isGroup) return;
  node.technology = parseLabel(technology);
  node.icon = allTags.map((tag) => themeTag.exec(tag)?.[1]).find(Boolean);
  setShape(node, shape);
  if (tags.some((tag) => /^(?:database|db)$/i.test(tag))) setShape(node, "database");
  // A system that no view is about is someone else's.
  const isOutOfScope =
    type === "system" && children.length === 0 && workspace.viewed.size > 0 && !workspace.viewed.has(element);
  node.isExternal = isOutOfScope || allTags.some((tag) => externalTag.test(tag));
  node.fallbackKind = shape.startsWith("mobiledevice") ? "client" : "service";
  if (type === "person") node.kind = "client";
}

export function describeRelationship(
  workspace: Workspace,
  { description, technology = "", tags, at }: Relationship,
): Omit<ChartConnection, "source" | "target"> & Pick<Relationship, "at"> {
  const { label = "", steps } = isExport(workspace)
    ? splitStepNumbers(description)
    : { label: parseLabel(description) };
  const isDefault = tags.includes(unnamedTag) || defaultDescription.test(label);
  const mode = tags.some((tag) => /^async/i.test(tag))
    ? "asynchronous"
    : isExport(workspace) && tags.includes("replication")
      ? "replication"
      : null;
  const settings = { ...(mode && { mode }), ...(isExport(workspace) && readConditions(splitClauses(technology))) };
  return {
    at,
    label: isExport(workspace) && isDefault ? "" : label,
    ...(steps && { steps }),
    ...(tags.includes(displayOnlyTag) ? { isDisplayOnly: true } : hasKeys(settings) && { settings }),
  };
}

/** Multiplies the counts of the deployment nodes around an element. A range, such as "2..8", means autoscaling. */
function countInstances(element: Element): { readonly min: number; readonly max: number } {
  let [min, max] = [1, 1];
  for (const { instances } of lineage(element)) {
    const [, low = "1", high = low] = /^(\d{1,6})(?:\.\.(\d{1,6}))?/.exec(instances) ?? [];
    min *= Math.max(1, Number(low));
    max *= Math.max(1, Number(low), Number(high));
  }
  return { min, max };
}

/** Returns the total size of some instances. A single instance is Structurizr's default, so it sets no size. */
export function sizesOf(instances: readonly Element[]): ImportedSizes | undefined {
  const counts = instances.map(countInstances);
  const [min = 0, max = 0] = (["min", "max"] as const).map((end) => sumBy(counts, (count) => count[end]));
  return max > 1 ? { instances: min, ...(max > min && { autoscaling: { min, max } }) } : undefined;
}
