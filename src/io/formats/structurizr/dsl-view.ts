import { type Element, isWithin, lineage, splitList, type Workspace, type WorkspaceView } from "./workspace.ts";

/** The default name of each type of view, and the index of its key in its first line. */
export const viewTypes: ReadonlyMap<string, readonly [string, number]> = new Map([
  ["systemlandscape", ["Landscape", 1]],
  ["systemcontext", ["Context", 2]],
  ["container", ["Containers", 2]],
  ["component", ["Components", 2]],
  ["dynamic", ["Flow", 2]],
  ["deployment", ["Deployment", 3]],
]);

export interface DslView extends WorkspaceView {
  readonly type: string;
  /** The system or container that the view is about. */
  readonly subject: Element | undefined;
  /** The name or identifier of a deployment view's environment. */
  readonly environment: string;
}

/**
 * Includes or excludes the elements of one expression, as in https://docs.structurizr.com/dsl/expressions. Returns
 * false if a part of it matches no element.
 * @param find returns the elements that an identifier stands for
 */
export function applyExpression(
  { elements, relationships }: Workspace,
  { type, subject, environment, members }: DslView,
  expression: string,
  isExcluded: boolean,
  find: (id: string) => readonly Element[],
): boolean {
  const boundaries = lineage(subject);

  /** A relationship implies one between the parents of its ends. */
  const withNeighbors = (core: readonly Element[], hasCallers = true, hasCallees = true): readonly Element[] => {
    const ends = new Set(core.flatMap((each) => [each, each.instanceOf]));
    const neighbors = relationships.flatMap(({ source, target }) => [
      ...(hasCallers && isWithin(target, ends) ? lineage(source) : []),
      ...(hasCallees && isWithin(source, ends) ? lineage(target) : []),
    ]);
    return [...core, ...neighbors];
  };

  const select = (term: string): readonly Element[] => {
    if (/^(?:element==)?\*\??$/.test(term)) {
      if (!subject || type === "deployment") return elements;
      return withNeighbors(type === "systemcontext" ? [subject] : subject.children).filter(isInScope);
    }
    const inner = term.replace(/^(?:element==)?(?:->)?|->$/g, "").trim();
    const [, field, operator, value = ""] =
      /^element\.(tag|type|parent)([=!])=((?!.*(?:->|&&|\|\|)).+)/.exec(inner) ?? [];
    const [parent] = find(value);
    const matches = (each: Element): boolean => (field === "parent" ? each.parent === parent : hasTags(each, value));
    const core = field ? elements.filter((each) => matches(each) === (operator === "=")) : find(inner);
    return withNeighbors(core, /^(?:element==)?->/.test(term), term.endsWith("->"));
  };

  const isInScope = ({ parent }: Element): boolean => !subject || !parent || boundaries.includes(parent);
  /** A view shows nothing below its own level, and draws its subject as a boundary. */
  const isAllowed = (each: Element): boolean =>
    type.startsWith("system") ? !each.parent : !boundaries.includes(each) && each.parent?.type !== type;

  // Structurizr combines at most two terms.
  const terms = expression.split(/ (?:&&|\|\|) (.*)/, 2).map(select);
  const [first = [], second] = terms;
  const required = new Set(second);
  const selected = new Set(expression.includes(" && ") ? first.filter((each) => required.has(each)) : terms.flat());
  const affected =
    type === "deployment"
      ? find(`environment ${environment}`).filter(
          (each) =>
            each.type !== "deploymentNode" &&
            (isWithin(each, selected) || selected.has(each.instanceOf ?? each)) &&
            (!each.instanceOf || isInScope(each.instanceOf)),
        )
      : [...selected].filter((each) => !each.environment && isAllowed(each));
  const hasMember = (each: Element): boolean => members.has(each) || each.children.some(hasMember);
  for (const each of affected) {
    if (isExcluded) members.delete(each);
    // A view can't show both an element and a part of it. The first one stays.
    else if (!isWithin(each, members) && !hasMember(each)) members.add(each);
  }
  return terms.every(({ length }) => length > 0);
}

/** Every element also has the tag "Element", and its type as a tag, such as "Software System". */
const hasTags = ({ tags, keyword }: Element, list: string): boolean =>
  splitList(list).every((tag) => ["Element", ...tags].includes(tag) || tag.replace(" ", "").toLowerCase() === keyword);
