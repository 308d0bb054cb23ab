import { Chart, type ChartNode, setLabel, setShape } from "../chart/chart.ts";
import { parseLabel, parseLabelLines } from "../chart/label.ts";
import { parseIconName } from "../chart/parse-icon-name.ts";
import { Sequence } from "../chart/sequence.ts";
import type { Shape, ShapeTree } from "./shape-tree.ts";

/** Converts an evaluated page to components, groups, notes, and connections. */
export function toChart(tree: ShapeTree): Chart {
  const chart = new Chart();
  const formOf = (shape: Shape | null): string => (shape && tree.get(shape, "shape")?.toLowerCase()) ?? "";
  const hasRows = (shape: Shape | null): boolean => formOf(shape) === "sql_table" || formOf(shape) === "class";
  const isDatabase = (shape: Shape): boolean =>
    shape.parent !== null &&
    shape.children.size > 0 &&
    [...shape.children.values()].every((child) => formOf(child) === "sql_table");
  const databases = new Map<Shape, boolean>();
  /** A column stands for its table, and a table for the container that has only tables. */
  const componentOf = (shape: Shape): Shape => {
    const table = hasRows(shape.parent) ? (shape.parent ?? shape) : shape;
    const { parent } = table;
    return parent && databases.getOrInsertComputed(parent, () => isDatabase(parent)) ? parent : table;
  };
  const edges = tree.edges.filter((edge) => tree.get(edge, "style.opacity") !== "0");
  const connected = new Set(edges.flatMap(({ left, right }) => [componentOf(left), componentOf(right)]));

  const add = (shape: Shape, parent: ChartNode | undefined): void => {
    const form = formOf(shape);
    const label = tree.get(shape, "label") ?? shape.id;
    const children = hasRows(shape) || isDatabase(shape) ? [] : [...shape.children.values()];
    const isAnnotation =
      /^(?:text|code|callout)$/.test(form) || /^(?:top|bottom|center)-/.test(tree.get(shape, "near") ?? "");
    const isInSequence = formOf(shape.parent) === "sequence_diagram";
    if ((children.length === 0 || isInSequence) && !connected.has(shape)) {
      const isTitle = shape.key === "title" || (isAnnotation && tree.get(shape, "near") === "top-center");
      if (isTitle) chart.title ??= parseLabelLines(label)[0];
      else if (isAnnotation) chart.addNote(label);
      if (isTitle || isAnnotation || isInSequence || label.trim() === "" || tree.get(shape, "style.opacity") === "0")
        return;
    }
    const node = chart.component(shape.key, shape.at);
    const icon = tree.get(shape, "icon") ?? "";
    node.parent = parent?.key;
    node.isGroup = children.length > 0 && !isInSequence;
    node.name = shape.id || parseIconName(icon);
    node.tags = [parseIconName(icon)];
    setLabel(node, label);
    node.description = parseLabel(tree.get(shape, "tooltip") ?? "");
    node.link = tree.get(shape, "link");
    if (isDatabase(shape))
      node.contents = [...shape.children.values()].map((table) => parseLabel(tree.get(table, "label") ?? table.id));
    setShape(node, isDatabase(shape) ? "database" : form);
    node.isExternal = /external|third.?party/i.test(shape.attributes.get("class") ?? "");
    if (/\b(?:aws|amazon|azure|gcp)/i.test(icon.slice(icon.lastIndexOf(".com/") + 1))) node.icon = icon;

    for (const child of node.isGroup ? children : []) add(child, node);
  };
  for (const shape of tree.root.children.values()) add(shape, undefined);

  const sequence = new Sequence(chart);
  for (const edge of edges) {
    const { left, right, arrow, at } = edge;
    const [isBackward, isForward] = [arrow.startsWith("<"), arrow.endsWith(">")];
    const [from, to] = isBackward && !isForward ? [right, left] : [left, right];
    const [source, target] = [componentOf(from).key, componentOf(to).key];
    const [label, isDashed] = [
      parseLabel(tree.get(edge, "label") ?? ""),
      Number(tree.get(edge, "style.stroke-dash") ?? 0) > 0,
    ];
    if (formOf(from.parent) === "sequence_diagram")
      sequence.add({ source, target, at, label, isDashed, isAsync: false });
    // A foreign key isn't a call.
    else if ([from, to].every((end) => hasRows(end) || hasRows(end.parent)))
      chart.connect({ source, target, at, label, isDisplayOnly: true });
    else chart.draw({ source, target, at, label, isDashed, isUndirected: isBackward === isForward });
  }
  sequence.finish();
  return chart;
}
