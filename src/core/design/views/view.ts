import type { Annotation, Design, DesignEdge, DesignNode } from "../document.ts";

/** The fields that each diagram has its own values for. All other fields are shared. */
export const nodeLayoutKeys = ["position", "size", "collapsed"] as const;
export const edgeLayoutKeys = ["route", "sourceSide", "targetSide", "bend", "labelAt", "course"] as const;

/** `parent` is the group that the position is relative to. If the node has left it, the node gets a new position. */
type NodeLayout = Pick<DesignNode, "id" | "parent" | (typeof nodeLayoutKeys)[number]>;

/** A diagram of a part of the design. It affects no metric. */
export interface View {
  readonly id: string;
  readonly name?: string;
  /** Node IDs. A group stands for everything in it. */
  readonly members?: readonly string[];
  /** Adds the components on this journey's route. */
  readonly journey?: string;
  /** Adds this group's contents and their neighbors. */
  readonly group?: string;
  /** The saved what-if scenario that the editor opens with the view. */
  readonly scenario?: string;
  /** Nodes that stay hidden, even if a group or the journey has them. */
  readonly excluded?: readonly string[];
  readonly nodes?: readonly NodeLayout[];
  readonly edges?: readonly Pick<DesignEdge, "id" | (typeof edgeLayoutKeys)[number]>[];
  readonly annotations?: readonly Annotation[];
}

/** Marks a design that has the whole model, but the layout and annotations of a view. */
export interface ShownView {
  readonly view: View;
  /** The design as it's stored. */
  readonly main: Design;
  /** The nodes that the view leaves out. They have no position. */
  readonly hidden: ReadonlySet<string>;
}

export const mainViewName = "Everything";

const subsets = new WeakMap<Design, Design>();

/** Removes what a view leaves out. The result is only for drawing. The main diagram is returned unchanged. */
export function visibleSubset(diagram: Design): Design {
  const { shown, ...design } = diagram;
  if (shown === undefined) return diagram;
  return subsets.getOrInsertComputed(diagram, () => {
    const nodes = new Map([...design.nodes].filter(([id]) => !shown.hidden.has(id)));
    const edges = new Map([...design.edges].filter(([, { source, target }]) => nodes.has(source) && nodes.has(target)));
    return { ...design, nodes, edges };
  });
}

/** Returns the annotations of the main diagram and of every view. */
export function allAnnotations({ annotations, views }: Design): readonly Annotation[] {
  return [...annotations.values(), ...[...views.values()].flatMap((view) => view.annotations ?? [])];
}
