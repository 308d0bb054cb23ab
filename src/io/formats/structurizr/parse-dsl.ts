import { joinNonEmpty } from "#src/core/util/collections.ts";
import { addWarning, type SourceLocation } from "#src/io/import/imported-graph.ts";
import type { ReadInput, SourceFile } from "../../import/graph-reader.ts";
import { folderOf, joinPath } from "../../import/paths.ts";
import { ReadError } from "../../import/read-error.ts";
import { checkDepth } from "../chart/chart.ts";
import { describeMissingFile } from "../chart/source-lines.ts";
import { applyExpression, type DslView, viewTypes } from "./dsl-view.ts";
import { tokenize } from "./tokenize.ts";
import { type Element, type ElementType, splitList, Workspace } from "./workspace.ts";

/** The values that an element, a relationship, or an archetype can set. */
type Details = Pick<Element, "description" | "technology" | "tags"> &
  Partial<Pick<Element, "instances" | "properties" | "url">>;

interface Archetype extends Details {
  /** The lowercase keyword that the archetype stands for. */
  readonly keyword: string;
}

/** The state inside one pair of braces. */
interface Scope {
  readonly mode: "model" | "archetypes" | "properties" | "views" | "style" | "ignored";
  /** The line that's being read, or else the one that opens the block. */
  readonly at: SourceLocation;
  readonly element: Element | null;
  /** The receiver of statements such as `tags` and `technology`. */
  readonly details: Details | null;
  readonly groups: readonly string[];
  readonly environment: string;
  /** The prefix of hierarchical identifiers, such as "shop.api.". */
  readonly prefix: string;
  readonly styledTag?: string;
  readonly view?: DslView;
}

type Field = "description" | "technology" | "tags" | "instances" | "deploymentGroups";

/** The type that each keyword declares, and the arguments that follow the name. */
const declarations: ReadonlyMap<string, readonly [ElementType, ...Field[]]> = new Map([
  ["person", ["person", "description", "tags"]],
  ["softwaresystem", ["system", "description", "tags"]],
  ["container", ["container", "description", "technology", "tags"]],
  ["component", ["component", "description", "technology", "tags"]],
  ["element", ["custom", "technology", "description", "tags"]],
  ["deploymentnode", ["deploymentNode", "description", "technology", "tags", "instances"]],
  ["infrastructurenode", ["infrastructure", "description", "technology", "tags"]],
  ["containerinstance", ["instance", "deploymentGroups", "tags"]],
  ["softwaresysteminstance", ["instance", "deploymentGroups", "tags"]],
  ["instanceof", ["instance", "deploymentGroups", "tags"]],
]);

const arrow = /^-(?:-([\w-]+)-)?>$/;
const maxLines = 100_000;
const maxTokenLength = 2000;

export function parseWorkspaceDsl(main: SourceFile, findFile: ReadInput["findFile"]): Workspace {
  const workspace = new Workspace();

  const scopes: Scope[] = [];
  const openFiles: string[] = [];
  const constants = new Map<string, string>();
  const archetypes = new Map<string, Archetype>();
  /** Elements by lowercase identifier, with the hierarchical prefix and without. */
  const identifiers = new Map<string, Element>();
  const flatIdentifiers = new Map<string, Element>();
  const prefixes = new Map<Element, string>();
  /** Tests for the members of each group and deployment environment, by lowercase identifier. */
  const sets = new Map<unknown, (element: Element) => boolean>();
  /** Relationships are added last, so they can name an element that's declared later. */
  const deferred: (() => void)[] = [];
  /** These run after the relationships are added, because they select neighbors. */
  const viewRules: (() => void)[] = [];
  let lineCount = 0;

  function readFile(file: SourceFile): void {
    const depth = scopes.length;
    openFiles.push(file.path);
    for (const { tokens, at, opensBlock, closesBlock } of tokenize(file)) {
      lineCount += 1;
      if (lineCount > maxLines) throw new ReadError("The workspace and its included files are too long.", at);
      if (closesBlock) {
        if (scopes.length === depth) throw new ReadError("This “}” has no opening brace.", at);
        scopes.pop();
        continue;
      }
      const outer: Scope = scopes.at(-1) ?? {
        mode: "model",
        at,
        element: null,
        details: null,
        groups: [],
        environment: "",
        prefix: "",
      };
      const inner = outer.mode === "ignored" ? null : readStatement(tokens, { ...outer, at });
      if (opensBlock) checkDepth(scopes.push({ ...outer, ...(inner ?? { mode: "ignored" }), at }), at);
    }
    const unclosed = scopes.length > depth ? scopes.at(-1) : undefined;
    if (unclosed !== undefined) throw new ReadError("This “{” has no closing brace.", unclosed.at);
    openFiles.pop();
  }

  function warn(message: string, at: SourceLocation): void {
    addWarning(workspace.warnings, { message, at });
  }

  /** Applies a line. Returns the changes to the scope inside its block, or null to ignore the block. */
  function readStatement(raw: readonly string[], scope: Scope): Partial<Scope> | null {
    // Only constants are substituted. Environment variables are never read.
    const all = raw.map((token) =>
      token
        .slice(0, maxTokenLength)
        .replace(/\$\{([\w.-]+)\}/g, (reference, name: string) => constants.get(name) ?? reference)
        .slice(0, maxTokenLength),
    );
    const id = all[1] === "=" ? all[0]?.toLowerCase() : undefined;
    const tokens = id === undefined ? all : all.slice(2);
    const [first = "", second = ""] = tokens;
    const keyword = first.toLowerCase();
    if (scope.mode === "properties") {
      (scope.details?.properties ?? workspace.properties).set(first, second);
      return null;
    }
    if (keyword.startsWith("!")) return readDirective(keyword, tokens, id, scope);
    if (scope.view) return readViewStatement(keyword, tokens, scope.view, scope);
    if (scope.mode === "views" || scope.mode === "style") return readView(keyword, tokens, scope);
    if (scope.mode === "archetypes") {
      const base = archetypes.get(arrow.exec(keyword)?.[1] ?? keyword);
      const details = { keyword, description: "", technology: "", ...base, tags: [...(base?.tags ?? [])] };
      archetypes.set(id ?? "", details);
      return { mode: "model", details };
    }
    if (arrow.test(first) || arrow.test(second)) return readRelationship(tokens, scope);
    return readModelStatement(tokens, id, scope);
  }

  function readDirective(
    keyword: string,
    [, first = "", second = ""]: readonly string[],
    id: string | undefined,
    scope: Scope,
  ): Partial<Scope> | null {
    if (keyword === "!include") include(first, scope.at, scope.mode !== "style");
    else if (/^!(?:const|constant|var)$/.test(keyword)) constants.set(first, second);
    else if (/^!(?:script|plugin|components)$/.test(keyword))
      warn(
        `${keyword} wasn't run, so anything that it adds is missing. Import the workspace's JSON export instead.`,
        scope.at,
      );
    else if (/^!(?:ref|extend|element)$/.test(keyword)) {
      const element = findElement(first, scope);
      if (element === undefined) return null;
      if (id !== undefined) identifiers.set(id, element);
      return enter(element);
    }
    return null;
  }

  function include(path: string, at: SourceLocation, isNeeded: boolean): void {
    const file = path.includes("://") ? undefined : findFile(joinPath(folderOf(at.file), path));
    if (file === undefined) {
      if (isNeeded) warn(describeMissingFile(path), at);
      return;
    }
    if (openFiles.includes(file.path)) throw new ReadError(`“${file.path}” includes itself.`, at);
    checkDepth(openFiles.length, at);
    // Each inclusion costs its length, so a file with few lines but much text can't be included without end.
    lineCount += file.text.length / 100;
    if (/^\s*\{/.test(file.text))
      warn(
        "The base workspace was skipped because it's JSON. Export this workspace as JSON, and import that file.",
        at,
      );
    else readFile(file);
  }

  function readView(keyword: string, tokens: readonly string[], scope: Scope): Partial<Scope> | null {
    const [, argument = "", environment = ""] = tokens;
    if (keyword === "element") return { mode: "style", styledTag: argument };
    if (keyword === "shape" && scope.styledTag !== undefined)
      workspace.shapes.set(scope.styledTag, argument.toLowerCase());
    if (/^(?:filtered|image|custom)$/.test(keyword))
      warn("Filtered, image, and custom views aren't imported.", scope.at);
    const [noun, keyIndex = 0] = viewTypes.get(keyword) ?? [];
    if (!noun) return /^(?:styles|light|dark)$/.test(keyword) ? { mode: "style" } : null;
    const subject = keyIndex > 1 ? findElement(argument, scope) : undefined;
    if (subject && /^(?:systemcontext|container)$/.test(keyword)) workspace.viewed.add(subject);
    const key = tokens[keyIndex] || joinNonEmpty([noun, environment || subject?.name], ": ");
    const view: DslView = { key, name: key, type: keyword, subject, environment, members: new Set() };
    workspace.views.push(view);
    return { view };
  }

  function readViewStatement(
    keyword: string,
    tokens: readonly string[],
    view: DslView,
    scope: Scope,
  ): Partial<Scope> | null {
    if (keyword === "title") view.name = tokens[1] || view.key;
    if (/^(?:title|description|default|autolayout|animation|properties|url)$/.test(keyword)) return null;
    const { elements } = workspace;
    const find = (id: string): readonly Element[] => {
      const element = findElement(id, scope);
      return elements.filter(sets.get(id.toLowerCase()) ?? ((each) => each === element));
    };
    // Any other line is a step of a dynamic view, such as `1: a -> b "Reads"`.
    const expressions = /^(?:in|ex)clude$/.test(keyword)
      ? tokens.slice(1)
      : tokens.filter((token) => !/^(?:->|[\d.]+:)$/.test(token)).slice(0, 2);
    for (const text of expressions) {
      // Each expression searches the whole model, so it counts toward the length limit.
      lineCount += (elements.length + deferred.length) / 2000;
      viewRules.push(() => {
        if (!applyExpression(workspace, view, text, keyword === "exclude", find))
          warn(`In a view, “${text.slice(0, 60)}” is unsupported or matches no element.`, scope.at);
      });
    }
    return {};
  }

  function readModelStatement(tokens: readonly string[], id: string | undefined, scope: Scope): Partial<Scope> | null {
    const [first = "", name = "", ...args] = tokens;
    const archetype = archetypes.get(first.toLowerCase());
    const keyword = archetype?.keyword ?? first.toLowerCase();
    const { details, element, at } = scope;
    const [type, ...fields] = declarations.get(keyword) ?? [];
    if (type !== undefined) {
      const instanceOf = type === "instance" ? findOrWarn(name, scope) : undefined;
      if (type === "instance" && instanceOf === undefined) return null;
      const added = workspace.add(type, instanceOf?.name ?? name, element, scope.environment, at);
      Object.assign(added, {
        keyword,
        instanceOf,
        groups: scope.groups,
        description: archetype?.description ?? "",
        technology: archetype?.technology ?? "",
      });
      added.tags.push(...(archetype?.tags ?? []));
      for (const [index, field] of fields.entries()) {
        const value = args[index] ?? "";
        if (field === "deploymentGroups") added.deploymentGroups = splitList(value.toLowerCase());
        else if (field && value) setField(added, field, [value]);
      }
      const path = scope.prefix + (id ?? `#${prefixes.size}`);
      prefixes.set(added, `${path}.`);
      identifiers.set(path, added);
      if (id !== undefined) flatIdentifiers.getOrInsertComputed(id, () => added);
      return enter(added);
    }
    switch (keyword) {
      case "workspace":
        if (name.toLowerCase() === "extends") include(args[0] ?? "", at, true);
        else workspace.name = name;
        return {};
      case "name":
        if (element === null) workspace.name = name;
        return null;
      case "model":
      case "enterprise":
        return {};
      case "archetypes":
      case "properties":
      case "views":
        return { mode: keyword };
      case "group":
        for (const key of [id, scope.prefix + id])
          sets.set(key, ({ parent, groups }) => parent === element && groups.includes(name));
        return { groups: [...scope.groups, name] };
      case "deploymentenvironment":
        for (const key of [id, name.toLowerCase()]) sets.set(`environment ${key}`, (each) => each.environment === name);
        return { environment: name, prefix: id === undefined ? `#${name}.` : `${id}.` };
      default:
        if (details !== null) setField(details, keyword, tokens.slice(1));
        return null;
    }
  }

  function enter(element: Element): Partial<Scope> {
    const { environment } = element;
    return { element, details: element, groups: [], environment, prefix: prefixes.get(element) ?? "" };
  }

  function readRelationship(tokens: readonly string[], scope: Scope): Partial<Scope> {
    const [sourceId = "", operator = "", targetId = "", description, technology = "", tags = ""] = arrow.test(
      tokens[0] ?? "",
    )
      ? ["this", ...tokens]
      : tokens;
    const archetype = archetypes.get(arrow.exec(operator)?.[1]?.toLowerCase() ?? "->");
    const details: Details = {
      description: description ?? archetype?.description ?? "",
      technology,
      tags: [...(archetype?.tags ?? []), ...splitList(tags)],
      properties: new Map(),
    };
    const known = [sourceId, targetId].map((id) => findScoped(id, scope));
    deferred.push(() => {
      const [source, target] = [sourceId, targetId].map((id, index) => known[index] ?? findOrWarn(id, scope));
      if (source && target) workspace.relate({ ...details, source, target, at: scope.at });
    });
    return { details };
  }

  /** Looks for an identifier in the enclosing elements, innermost first. Identifiers ignore case. */
  function findScoped(id: string, { element, prefix }: Scope): Element | undefined {
    const key = id.toLowerCase();
    if (key === "this") return element ?? undefined;
    const segments = prefix.split(".");
    for (let length = segments.length - 1; length >= 0; length -= 1) {
      const found = identifiers.get([...segments.slice(0, length), key].join("."));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  function findElement(id: string, scope: Scope): Element | undefined {
    return findScoped(id, scope) ?? flatIdentifiers.get(id.toLowerCase());
  }

  function findOrWarn(id: string, scope: Scope): Element | undefined {
    const element = findElement(id, scope);
    if (element === undefined)
      warn(`“${id.slice(0, 60)}” isn't defined, so the lines that use it were skipped.`, scope.at);
    return element;
  }

  readFile(main);
  for (const run of deferred.concat(viewRules)) run();
  return workspace;
}

function setField(details: Details, field: string, values: readonly string[]): void {
  const [value = ""] = values;
  if (field === "description" || field === "technology" || field === "instances" || field === "url")
    details[field] = value;
  else if ((field === "tags" || field === "tag") && details.tags.length < 50)
    details.tags.push(...splitList(values.join(",")));
}
