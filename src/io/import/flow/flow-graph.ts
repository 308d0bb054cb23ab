import { type Tier, tierOfKind } from "#src/analysis/inference/tiers.ts";
import { appendTo } from "#src/core/util/collections.ts";
import type { ImportedComponent, ImportedConnection, ImportedGraph, KindGuess } from "../imported-graph.ts";
import { resolveKind } from "../resolve-kind.ts";

export type Editable<Item> = { -readonly [Key in keyof Item]: Item[Key] };

/** A component with its resolved type. Rules edit `component`, which is a copy of the reader's. */
export interface FlowNode {
  component: Editable<ImportedComponent>;
  readonly name: string;
  kind: string;
  tier: Tier;
  readonly product: string | undefined;
  /** Both lists include skipped and display-only connections. */
  readonly outgoing: FlowCall[];
  readonly incoming: FlowCall[];
}

export interface FlowCall {
  readonly connection: Editable<ImportedConnection>;
  readonly source: FlowNode;
  readonly target: FlowNode;
  /** True if it isn't even listed as skipped. */
  isRemoved?: boolean;
}

/** An index of an imported graph, for the rules that complete it. */
export class FlowGraph {
  readonly source: ImportedGraph;
  /** By key. Includes groups and skipped components. */
  readonly nodes = new Map<string, FlowNode>();
  readonly calls: FlowCall[] = [];
  /** True for files that run a system. They can omit calls, and suggest some that never happen. */
  readonly isDeployment: boolean;
  readonly #callsByEnds = new Map<string, FlowCall>();

  constructor(graph: ImportedGraph) {
    this.source = graph;
    this.isDeployment = !graph.isExport && graph.components.some(({ access }) => access);
    for (const component of graph.components) this.addNode(component);
    for (const connection of graph.connections) this.addCall(connection);
  }

  /** The components that aren't groups or plain shapes, and aren't skipped. */
  get active(): FlowNode[] {
    return [...this.nodes.values()].filter(
      ({ component: { isGroup, shape, skipped } }) => !isGroup && !shape && !skipped,
    );
  }

  addNode(component: ImportedComponent): FlowNode {
    const { kind, product } = resolveKind(component);
    const { name } = component;
    const tier = tierOfKind(kind, name);
    const node: FlowNode = { component: { ...component }, name, kind, tier, product, outgoing: [], incoming: [] };
    this.nodes.set(component.key, node);
    return node;
  }

  addCall(connection: ImportedConnection): void {
    const [source, target] = [this.nodes.get(connection.source), this.nodes.get(connection.target)];
    if (source === undefined || target === undefined) return;
    const call = { connection: { ...connection }, source, target };
    for (const list of [this.calls, source.outgoing, target.incoming]) list.push(call);
    this.#callsByEnds.set(keyOf(source, target), call);
  }

  findCall(source: FlowNode, target: FlowNode): FlowCall | undefined {
    return this.#callsByEnds.get(keyOf(source, target));
  }

  /** Adds a call, unless the source already reports it. */
  connect(source: FlowNode, target: FlowNode, fields: Partial<ImportedConnection>): void {
    if (this.findCall(source, target)) return;
    this.addCall({ ...fields, key: keyOf(source, target), source: source.component.key, target: target.component.key });
  }
}

const keyOf = (source: FlowNode, target: FlowNode): string => `${source.component.key}>${target.component.key}`;

export const isActiveCall = ({ connection, source, target, isRemoved }: FlowCall): boolean =>
  !(
    isRemoved ||
    connection.skipped ||
    connection.isDisplayOnly ||
    source.component.skipped ||
    target.component.skipped
  );

export const targetsOf = ({ outgoing }: FlowNode): FlowNode[] =>
  outgoing.filter(isActiveCall).map(({ target }) => target);

export const callersOf = ({ incoming }: FlowNode): FlowNode[] =>
  incoming.filter(isActiveCall).map(({ source }) => source);

export type Neighbors = (node: FlowNode) => readonly FlowNode[];

/** Returns lookups for a component's callers and targets. A line without a direction counts both ways. */
export function indexCalls(calls: readonly FlowCall[]): readonly [callers: Neighbors, targets: Neighbors] {
  const indexBy = (from: "source" | "target", to: typeof from): Neighbors => {
    const index = new Map<FlowNode, FlowNode[]>();
    for (const call of calls) {
      appendTo(index, call[from], call[to]);
      if (call.connection.isUndirected) appendTo(index, call[to], call[from]);
    }
    return (node) => index.get(node) ?? [];
  };
  return [indexBy("target", "source"), indexBy("source", "target")];
}

/** Changes a component's type. With `kindGuess`, the preview asks the user to confirm it. */
export function setKind(node: FlowNode, kind: string, kindGuess?: KindGuess): void {
  Object.assign(node, { kind, tier: tierOfKind(kind, node.name) });
  Object.assign(node.component, { kind, kindGuess });
}
