import { limits } from "#src/core/design/limits.ts";
import type { Shape } from "#src/core/design/style/style.ts";
import { formatCount } from "#src/core/util/format.ts";
import {
  addWarning,
  type ImportedComponent,
  type ImportedConnection,
  type ImportedNote,
  type ImportedSequence,
  type ImportedView,
  type ImportWarning,
  type SourceLocation,
} from "#src/io/import/imported-graph.ts";
import type { PatternTable } from "../../import/collections.ts";
import { matchRow } from "../../import/collections.ts";
import { ReadError } from "../../import/read-error.ts";
import type { ShapeKind, TypeClues } from "../../import/weigh-clues.ts";
import { joinLabelLines } from "../../text-syntax/name-qualifiers.ts";
import { parseLabelLines } from "./label.ts";
import { maxNameLength, readProducts, splitName } from "./split-name.ts";

/** A component or group in a chart that's being parsed. */
export interface ChartNode extends TypeClues, Pick<ImportedComponent, "key" | "shape"> {
  name: string;
  /** The type, if the diagram states it. */
  kind?: string | undefined;
  at: SourceLocation;
  isGroup: boolean;
  parent?: string | undefined;
  subtitle?: string | undefined;
  description?: string | undefined;
  link?: string | undefined;
  /** The names of the tables in a database, which its card lists. */
  contents?: readonly string[];
  sizes?: ImportedComponent["sizes"];
  settings?: ImportedComponent["settings"];
}

export type ChartConnection = Omit<ImportedConnection, "key">;

/** Throws if blocks are nested too deeply. This bounds every recursion and every walk to the root. */
export function checkDepth(depth: number, at: SourceLocation): void {
  if (depth > limits.depth) throw new ReadError(`Blocks are nested more than ${limits.depth} levels deep.`, at);
}

export function checkCount(count: number, noun: "components" | "connections" | "messages", at: SourceLocation): void {
  const limit = noun === "components" ? limits.nodes : limits.edges;
  if (count > limit) throw new ReadError(`The diagram has more than ${formatCount(limit)} ${noun}.`, at);
}

/** One diagram that's being parsed: its components by key, and the connections between them. */
export class Chart {
  readonly nodes = new Map<string, ChartNode>();
  readonly connections: ChartConnection[] = [];
  readonly notes: ImportedNote[] = [];
  readonly warnings: ImportWarning[] = [];
  title: string | undefined;
  isExport = false;
  /** True for an export whose labels have only what the author set. */
  omitsGuesses = false;
  sequence: ImportedSequence | undefined;
  views?: readonly ImportedView[];
  readonly #openGroups: (ChartNode | null)[] = [];

  /** Gets or creates a component. Its name defaults to its key. */
  component(key: string, at: SourceLocation): ChartNode {
    return this.nodes.getOrInsertComputed(key, () => {
      checkCount(this.nodes.size + 1, "components", at);
      return { key, at, name: key, isGroup: false };
    });
  }

  /** Gets a component, or creates it in the group that's open. */
  declare(key: string, at: SourceLocation): ChartNode {
    const node = this.component(key, at);
    this.setParent(node, this.#openGroups.findLast((group) => group !== null)?.key);
    return node;
  }

  /** Opens a group for the components that are declared before `close`. Null opens a block that isn't a group. */
  open(group: ChartNode | null, at: SourceLocation): void {
    checkDepth(this.#openGroups.push(group), at);
    if (group !== null) group.isGroup = true;
  }

  /** Opens a sequence diagram's box, which has a title but no ID. */
  openBox(name: string, at: SourceLocation): void {
    this.open(Object.assign(this.declare(`box ${name || this.nodes.size}`, at), { name }), at);
  }

  close(): void {
    this.#openGroups.pop();
  }

  /** Sets a component's parent, unless it already has one or the result would be a cycle. */
  setParent(node: ChartNode, parentKey: string | undefined): void {
    if (node.parent !== undefined) return;
    if (!this.groupsAround({ ...node, parent: parentKey }).includes(node)) node.parent = parentKey;
  }

  /** Returns the enclosing groups, innermost first. */
  groupsAround(node: ChartNode): readonly ChartNode[] {
    const ancestors: ChartNode[] = [];
    const parentOf = ({ parent }: ChartNode): ChartNode | undefined =>
      parent === undefined ? parent : this.nodes.get(parent);
    for (let next = parentOf(node); next !== undefined; next = parentOf(next))
      checkDepth(ancestors.push(next), node.at);
    return ancestors;
  }

  connect(connection: ChartConnection & { readonly at: SourceLocation }): void {
    checkCount(this.connections.push(connection), "connections", connection.at);
  }

  /** Adds an arrow as the author wrote it, and keeps a loop as display only. `connect` is for derived arrows. */
  draw(connection: ChartConnection & { readonly at: SourceLocation }): void {
    this.connect(connection.source === connection.target ? { ...connection, isDisplayOnly: true } : connection);
  }

  warn(message: string, at: SourceLocation): void {
    addWarning(this.warnings, { message, at });
  }

  addNote(label: string): void {
    const text = parseLabelLines(label).join("\n");
    if (text !== "" && this.notes.length < limits.annotations) this.notes.push({ text });
  }
}

/** Sets the name, and the subtitle from the lines below it. A blank label leaves a component's name unchanged. */
export function setLabel(node: ChartNode, label: string): void {
  const lines = parseLabelLines(label);
  if (lines.length === 0 && !node.isGroup) return;
  const title = joinLabelLines(lines);
  // A group shows only its title.
  const isTitle = node.isGroup && title.length <= maxNameLength;
  const { name, below } = isTitle ? { name: title, below: [] } : splitName(lines);
  const { technology, tags = [] } = readProducts(name, below);
  node.name = name;
  node.subtitle = below.join("\n");
  node.technology ??= technology;
  node.tags = [...tags, ...(node.tags ?? [])].slice(0, 20);
}

/** Keeps a node in the diagram without a type or traffic. */
export function setPlainShape(node: ChartNode, shape: Shape = "rectangle"): void {
  Object.assign(node, { kind: "undecided", shape });
}

const shapeKinds: PatternTable<ShapeKind> = [
  [
    /^(?:(?:lin-)?cyl|(?:lined-)?cylinder|db|database|disk|bow-rect|stored.data|datastore|sql_table)$/,
    "relational-database",
  ],
  [/^(?:h-cyl|horizontal-cylinder|das|queue|pipe)$/, "queue"],
  [/^bucket$/, "object-storage"],
];

/** These shapes give a type only if the name doesn't. */
const fallbackKinds: PatternTable = [
  [/^actor$|person$/, "client"],
  [/^cloud$/, "external-api"],
  [/^storage$/, "object-storage"],
  [/^(?:folder|file)$/, "file-storage"],
];

/** Records the type that a shape suggests, by the shape's name in any diagram language. */
export function setShape(node: ChartNode, shape: string): void {
  node.shapeKind ??= matchRow(shapeKinds, shape);
  node.fallbackKind ??= matchRow(fallbackKinds, shape);
}
