import { limits } from "#src/core/design/limits.ts";
import { addTo, definedFields, joinNonEmpty } from "#src/core/util/collections.ts";
import { indexBy } from "../../import/collections.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph } from "../../import/imported-graph.ts";
import { readSizes, withoutCount } from "../drawing/read-sizes.ts";
import { type Chart, type ChartNode, setPlainShape } from "./chart.ts";
import { parseIconName } from "./parse-icon-name.ts";
import { maxNameLength } from "./split-name.ts";

const legendTitle = /(?:^| )(?:legende?|leyenda|légende|легенда)$|^key$|^[图圖]例$|^凡例$/i;

/** Converts a parsed chart to a graph, and resolves the groups that only serve the layout or stand for one component. */
export function toGraph(chart: Chart): ImportedGraph {
  qualifyEqualNames(chart);
  const connections = toConnections(chart);
  const connected = new Set(connections.flatMap(({ source, target }) => [source, target]));
  const ancestors = new Map([...chart.nodes.values()].map((node) => [node, chart.groupsAround(node)]));
  const parents = new Set([...ancestors.values()].flat());
  const connectedParents = new Set([...ancestors].flatMap(([node, above]) => (connected.has(node.key) ? above : [])));
  // A database that only lists its tables is one component. So is an empty group with connections.
  const isSingle = (node: ChartNode): boolean =>
    node.kind === undefined &&
    !connectedParents.has(node) &&
    (node.shapeKind !== undefined || (!parents.has(node) && connected.has(node.key)));
  const singles = new Set([...chart.nodes.values()].filter(isSingle));
  const isLayoutOnly = (node: ChartNode): boolean =>
    node.isGroup && node.name === "" && node.kind === undefined && !connected.has(node.key);
  const members = indexBy(ancestors, ([node, above]) => (node.isGroup ? [] : above));
  const contents = indexBy(ancestors, ([, above]) => above.filter((group) => singles.has(group)));
  for (const [node, above] of ancestors) {
    const isLegend = above.some((group) => group.isGroup && legendTitle.test(group.name));
    if (isLegend && node.kind === undefined && (!node.isGroup || singles.has(node))) setPlainShape(node);
  }
  const components = [...ancestors]
    .filter(([node, above]) => !isLayoutOnly(node) && !above.some((group) => singles.has(group)))
    .map(([node, above]): ImportedComponent => {
      const isGroup = node.isGroup && !singles.has(node);
      const parent = above.find((group) => !isLayoutOnly(group));
      const store = above.find(({ shapeKind }) => shapeKind !== undefined);
      const { key, at, kind, technology, subtitle, settings, shape } = node;
      const description = isGroup ? joinNonEmpty([subtitle, node.description], "\n") : node.description;
      // A deployment node, such as "web x4", sizes the only component that it runs.
      const hosts = above.filter((group) => members.get(group)?.length === 1).map(({ name }) => name);
      const label = [node.name, subtitle, technology, ...hosts, description].join("\n");
      const sizes = node.sizes ?? (isGroup || kind !== undefined ? undefined : readSizes(label));
      const clues = {
        shapeKind: store?.shapeKind,
        technology: store?.name,
        ...node,
        icon: parseIconName(node.icon ?? ""),
        frame: parent?.name,
      };
      const lines = isGroup
        ? []
        : [subtitle, ...(node.contents ?? []), ...(contents.get(node) ?? []).map(([{ name }]) => name)];
      const caption = joinNonEmpty(lines, "\n");
      const name = (node.name === "" && !isGroup && !shape ? key : node.name).slice(0, limits.labelLength);
      return {
        key,
        at,
        name: kind === undefined ? withoutCount(name, sizes) : name,
        ...(isGroup ? { isGroup } : kind === undefined ? { clues } : technology && { hints: [technology] }),
        ...(caption && { subtitle: caption }),
        ...(description && { description }),
        ...(node.link && { link: node.link }),
        ...definedFields({ parent: parent?.key, kind, sizes, settings, shape }),
      };
    });
  const { title, notes, views, warnings, sequence, isExport } = chart;
  return {
    ...(title && { title }),
    isExport,
    components,
    connections,
    ...(sequence && { sequence: { ...sequence, ...(title && { title }) } }),
    notes,
    views,
    warnings,
  };
}

/** Results show only names, so "Lambda⏎Resize" beside "Lambda⏎Notify" needs its second line in the name. */
function qualifyEqualNames({ nodes, isExport }: Chart): void {
  if (isExport) return;
  for (const namesakes of Map.groupBy(nodes.values(), ({ name }) => name).values()) {
    const qualifiers = new Set(namesakes.map(({ subtitle = "" }) => subtitle.split("\n")[0]));
    for (const node of qualifiers.size > 1 ? namesakes : []) {
      const [qualifier, ...below] = node.subtitle?.split("\n") ?? [];
      const name = `${node.name} (${qualifier})`;
      if (qualifier && name.length <= maxNameLength) Object.assign(node, { name, subtitle: below.join("\n") });
    }
  }
}

function toConnections({ nodes, connections }: Chart): readonly ImportedConnection[] {
  const counts = new Map<string, number>();
  return connections
    .filter(({ source, target }) => nodes.has(source) && nodes.has(target))
    .filter(({ source, target, isDisplayOnly }) => source !== target || isDisplayOnly === true)
    .map(({ label, ...connection }) => {
      const ends = `${connection.source} -> ${connection.target}`;
      const count = addTo(counts, ends, 1);
      return {
        ...connection,
        key: count === 1 ? ends : `${ends} #${count}`,
        ...(label && { label: label.slice(0, limits.labelLength) }),
      };
    });
}
