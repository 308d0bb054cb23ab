import { addTo, joinNonEmpty } from "#src/core/util/collections.ts";
import type { ImportWarning, SourceLocation } from "../../import/imported-graph.ts";
import { checkCount, checkDepth } from "../chart/chart.ts";

export type ElementType =
  "person" | "system" | "container" | "component" | "custom" | "deploymentNode" | "infrastructure" | "instance";

export interface Element {
  /** The path of names from the root, so JSON and DSL give the same keys. */
  readonly key: string;
  readonly type: ElementType;
  /** The lowercase keyword that declares the element in the DSL. */
  readonly keyword?: string;
  readonly name: string;
  readonly at: SourceLocation;
  readonly parent: Element | null;
  readonly children: Element[];
  /** The names of the enclosing groups inside the parent, outermost first. */
  groups: readonly string[];
  description: string;
  technology: string;
  url?: string;
  readonly tags: string[];
  readonly properties: Map<string, string>;
  /** The deployment environment. Empty for an element of the static model. */
  environment: string;
  /** A deployment node's count or range, such as "4" or "2..8". */
  instances: string;
  /** The container or system that an instance runs. */
  instanceOf?: Element | undefined;
  deploymentGroups: readonly string[];
}

export interface Relationship {
  readonly source: Element;
  readonly target: Element;
  readonly description: string;
  readonly technology?: string;
  readonly tags: readonly string[];
  readonly at: SourceLocation;
}

export interface WorkspaceView {
  readonly key: string;
  name: string;
  /** Has no deployment nodes, because they only enclose the members. */
  readonly members: Set<Element>;
}

/** The elements and relationships of a Structurizr workspace. Both the JSON and the DSL parser fill it. */
export class Workspace {
  name = "";
  readonly elements: Element[] = [];
  /** The relationships that the author wrote, without those that Structurizr derives from them. */
  readonly relationships: Relationship[] = [];
  readonly properties = new Map<string, string>();
  /** The lowercase shape of each styled tag. */
  readonly shapes = new Map<string, string>();
  /** The systems that a view is about. The others are outside the author's scope. */
  readonly viewed = new Set<Element>();
  readonly views: WorkspaceView[] = [];
  readonly warnings: ImportWarning[] = [];
  readonly #keyCounts = new Map<string, number>();

  add(type: ElementType, name: string, parent: Element | null, environment: string, at: SourceLocation): Element {
    const path = joinNonEmpty([parent?.key ?? environment, name.slice(0, 100)], "/");
    const count = addTo(this.#keyCounts, path, 1);
    const element: Element = {
      key: count === 1 ? path : `${path} #${count}`,
      type,
      name,
      at,
      parent,
      environment,
      children: [],
      groups: [],
      description: "",
      technology: "",
      tags: [],
      properties: new Map(),
      instances: "1",
      deploymentGroups: [],
    };
    parent?.children.push(element);
    checkDepth(lineage(element).length, at);
    // One level shows only some of the model, so the limit is looser than a chart's.
    checkCount(this.elements.push(element) / 4, "components", at);
    return element;
  }

  relate(relationship: Relationship): void {
    checkCount(this.relationships.push(relationship) / 4, "connections", relationship.at);
  }
}

/** Returns an element and its ancestors, innermost first. */
export const lineage = (element?: Element | null): readonly Element[] =>
  element ? [element, ...lineage(element.parent)] : [];

export const isWithin = (element: Element, others: ReadonlySet<unknown>): boolean =>
  lineage(element).some((each) => others.has(each));

export const splitList = (text: string): readonly string[] =>
  text
    .split(",", 50)
    .map((item) => item.trim())
    .filter(Boolean);
