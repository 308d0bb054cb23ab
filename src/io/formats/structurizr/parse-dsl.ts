import { joinNonEmpty } from "#src/core/util/collections.ts";
import { addWarning, type SourceLocation } from "#src/io/import/imported-graph.ts";
import type { ReadInput, SourceFile } from "../../import/graph-reader.ts";
import { folderOf, joinPath } from "../../import/paths.ts";
import { ChartError, checkDepth } from "../chart/chart.ts";
import { describeMissingFile } from "../chart/source-lines.ts";
import { applyExpression, type DslView, viewTypes } from "./dsl-view.ts";
import { tokenize } from "./tokenize.ts";
import { type Element, type ElementType, splitList, Workspace } from "./workspace.ts";

/** The values that an element, a relationship, or an archetype can set. */
type Details = Pick<Element, "description" | "technology" | "tags"> &
  Partial<Pick<Element, "instances" | "properties">>;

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

export function parseWorkspaceDsl(file: SourceFile, findFile: ReadInput["findFile"]): Workspace {
  return new DslParser(findFile).parse(file);
}

class DslParser {
  readonly #workspace = new Workspace();
  readonly #findFile: ReadInput["findFile"];
  readonly #scopes: Scope[] = [];
  readonly #openFiles: string[] = [];
  readonly #constants = new Map<string, string>();
  readonly #archetypes = new Map<string, Archetype>();
  /** Elements by lowercase identifier, with the hierarchical prefix and without. */
  readonly #identifiers = new Map<string, Element>();
  readonly #flatIdentifiers = new Map<string, Element>();
  readonly #prefixes = new Map<Element, string>();
  /** Tests for the members of each group and deployment environment, by lowercase identifier. */
  readonly #sets = new Map<unknown, (element: Element) => boolean>();
  /** Relationships are added last, so they can name an element that's declared later. */
  readonly #deferred: (() => void)[] = [];
  /** These run after the relationships are added, because they select neighbors. */
  readonly #viewRules: (() => void)[] = [];
  #lineCount = 0;

  constructor(findFile: ReadInput["findFile"]) {
    this.#findFile = findFile;
  }

  parse(file: SourceFile): Workspace {
    this.#readFile(file);
    for (const run of this.#deferred.concat(this.#viewRules)) run();
    return this.#workspace;
  }

  #readFile(file: SourceFile): void {
    const depth = this.#scopes.length;
    this.#openFiles.push(file.path);
    for (const { tokens, at, opensBlock, closesBlock } of tokenize(file)) {
      this.#lineCount += 1;
      if (this.#lineCount > maxLines) throw new ChartError("The workspace and its included files are too long.", at);
      if (closesBlock) {
        if (this.#scopes.length === depth) throw new ChartError("This “}” has no opening brace.", at);
        this.#scopes.pop();
        continue;
      }
      const outer: Scope = this.#scopes.at(-1) ?? {
        mode: "model",
        at,
        element: null,
        details: null,
        groups: [],
        environment: "",
        prefix: "",
      };
      const inner = outer.mode === "ignored" ? null : this.#statement(tokens, { ...outer, at });
      if (opensBlock) checkDepth(this.#scopes.push({ ...outer, ...(inner ?? { mode: "ignored" }), at }), at);
    }
    const unclosed = this.#scopes.length > depth ? this.#scopes.at(-1) : undefined;
    if (unclosed !== undefined) throw new ChartError("This “{” has no closing brace.", unclosed.at);
    this.#openFiles.pop();
  }

  #warn(message: string, at: SourceLocation): void {
    addWarning(this.#workspace.warnings, { message, at });
  }

  /** Applies a line. Returns the changes to the scope inside its block, or null to ignore the block. */
  #statement(raw: readonly string[], scope: Scope): Partial<Scope> | null {
    // Only constants are substituted. Environment variables are never read.
    const all = raw.map((token) =>
      token
        .slice(0, maxTokenLength)
        .replace(/\$\{([\w.-]+)\}/g, (reference, name: string) => this.#constants.get(name) ?? reference)
        .slice(0, maxTokenLength),
    );
    const id = all[1] === "=" ? all[0]?.toLowerCase() : undefined;
    const tokens = id === undefined ? all : all.slice(2);
    const [first = "", second = ""] = tokens;
    const keyword = first.toLowerCase();
    if (scope.mode === "properties") {
      (scope.details?.properties ?? this.#workspace.properties).set(first, second);
      return null;
    }
    if (keyword.startsWith("!")) return this.#directive(keyword, tokens, id, scope);
    if (scope.view) return this.#viewStatement(keyword, tokens, scope.view, scope);
    if (scope.mode === "views" || scope.mode === "style") return this.#view(keyword, tokens, scope);
    if (scope.mode === "archetypes") {
      const base = this.#archetypes.get(arrow.exec(keyword)?.[1] ?? keyword);
      const details = { keyword, description: "", technology: "", ...base, tags: [...(base?.tags ?? [])] };
      this.#archetypes.set(id ?? "", details);
      return { mode: "model", details };
    }
    if (arrow.test(first) || arrow.test(second)) return this.#relationship(tokens, scope);
    return this.#modelStatement(tokens, id, scope);
  }

  #directive(
    keyword: string,
    [, first = "", second = ""]: readonly string[],
    id: string | undefined,
    scope: Scope,
  ): Partial<Scope> | null {
    if (keyword === "!include") this.#include(first, scope.at, scope.mode !== "style");
    else if (/^!(?:const|constant|var)$/.test(keyword)) this.#constants.set(first, second);
    else if (/^!(?:script|plugin|components)$/.test(keyword))
      this.#warn(
        `${keyword} wasn't run, so anything that it adds is missing. Import the workspace's JSON export instead.`,
        scope.at,
      );
    else if (/^!(?:ref|extend|element)$/.test(keyword)) {
      const element = this.#find(first, scope);
      if (element === undefined) return null;
      if (id !== undefined) this.#identifiers.set(id, element);
      return this.#enter(element);
    }
    return null;
  }

  #include(path: string, at: SourceLocation, isNeeded: boolean): void {
    const file = path.includes("://") ? undefined : this.#findFile(joinPath(folderOf(at.file), path));
    if (file === undefined) {
      if (isNeeded) this.#warn(describeMissingFile(path), at);
      return;
    }
    if (this.#openFiles.includes(file.path)) throw new ChartError(`“${file.path}” includes itself.`, at);
    checkDepth(this.#openFiles.length, at);
    // Each inclusion costs its length, so a file with few lines but much text can't be included without end.
    this.#lineCount += file.text.length / 100;
    if (/^\s*\{/.test(file.text))
      this.#warn(
        "The base workspace was skipped because it's JSON. Export this workspace as JSON, and import that file.",
        at,
      );
    else this.#readFile(file);
  }

  #view(keyword: string, tokens: readonly string[], scope: Scope): Partial<Scope> | null {
    const [, argument = "", environment = ""] = tokens;
    if (keyword === "element") return { mode: "style", styledTag: argument };
    if (keyword === "shape" && scope.styledTag !== undefined)
      this.#workspace.shapes.set(scope.styledTag, argument.toLowerCase());
    if (/^(?:filtered|image|custom)$/.test(keyword))
      this.#warn("Filtered, image, and custom views aren't imported.", scope.at);
    const [noun, keyIndex = 0] = viewTypes.get(keyword) ?? [];
    if (!noun) return /^(?:styles|light|dark)$/.test(keyword) ? { mode: "style" } : null;
    const subject = keyIndex > 1 ? this.#find(argument, scope) : undefined;
    if (subject && /^(?:systemcontext|container)$/.test(keyword)) this.#workspace.viewed.add(subject);
    const key = tokens[keyIndex] || joinNonEmpty([noun, environment || subject?.name], ": ");
    const view: DslView = { key, name: key, type: keyword, subject, environment, members: new Set() };
    this.#workspace.views.push(view);
    return { view };
  }

  #viewStatement(keyword: string, tokens: readonly string[], view: DslView, scope: Scope): Partial<Scope> | null {
    if (keyword === "title") view.name = tokens[1] || view.key;
    if (/^(?:title|description|default|autolayout|animation|properties|url)$/.test(keyword)) return null;
    const { elements } = this.#workspace;
    const find = (id: string): readonly Element[] => {
      const element = this.#find(id, scope);
      return elements.filter(this.#sets.get(id.toLowerCase()) ?? ((each) => each === element));
    };
    // Any other line is a step of a dynamic view, such as `1: a -> b "Reads"`.
    const expressions = /^(?:in|ex)clude$/.test(keyword)
      ? tokens.slice(1)
      : tokens.filter((token) => !/^(?:->|[\d.]+:)$/.test(token)).slice(0, 2);
    for (const text of expressions) {
      // Each expression searches the whole model, so it counts toward the length limit.
      this.#lineCount += (elements.length + this.#deferred.length) / 2000;
      this.#viewRules.push(() => {
        if (!applyExpression(this.#workspace, view, text, keyword === "exclude", find))
          this.#warn(`In a view, “${text.slice(0, 60)}” is unsupported or matches no element.`, scope.at);
      });
    }
    return {};
  }

  #modelStatement(tokens: readonly string[], id: string | undefined, scope: Scope): Partial<Scope> | null {
    const [first = "", name = "", ...args] = tokens;
    const archetype = this.#archetypes.get(first.toLowerCase());
    const keyword = archetype?.keyword ?? first.toLowerCase();
    const { details, element, at } = scope;
    const [type, ...fields] = declarations.get(keyword) ?? [];
    if (type !== undefined) {
      const instanceOf = type === "instance" ? this.#findOrWarn(name, scope) : undefined;
      if (type === "instance" && instanceOf === undefined) return null;
      const added = this.#workspace.add(type, instanceOf?.name ?? name, element, scope.environment, at);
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
      const path = scope.prefix + (id ?? `#${this.#prefixes.size}`);
      this.#prefixes.set(added, `${path}.`);
      this.#identifiers.set(path, added);
      if (id !== undefined && !this.#flatIdentifiers.has(id)) this.#flatIdentifiers.set(id, added);
      return this.#enter(added);
    }
    switch (keyword) {
      case "workspace":
        if (name.toLowerCase() === "extends") this.#include(args[0] ?? "", at, true);
        else this.#workspace.name = name;
        return {};
      case "name":
        if (element === null) this.#workspace.name = name;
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
          this.#sets.set(key, ({ parent, groups }) => parent === element && groups.includes(name));
        return { groups: [...scope.groups, name] };
      case "deploymentenvironment":
        for (const key of [id, name.toLowerCase()])
          this.#sets.set(`environment ${key}`, (each) => each.environment === name);
        return { environment: name, prefix: id === undefined ? `#${name}.` : `${id}.` };
      default:
        if (details !== null) setField(details, keyword, tokens.slice(1));
        return null;
    }
  }

  #enter(element: Element): Partial<Scope> {
    const { environment } = element;
    return { element, details: element, groups: [], environment, prefix: this.#prefixes.get(element) ?? "" };
  }

  #relationship(tokens: readonly string[], scope: Scope): Partial<Scope> {
    const [sourceId = "", operator = "", targetId = "", description, technology = "", tags = ""] = arrow.test(
      tokens[0] ?? "",
    )
      ? ["this", ...tokens]
      : tokens;
    const archetype = this.#archetypes.get(arrow.exec(operator)?.[1]?.toLowerCase() ?? "->");
    const details: Details = {
      description: description ?? archetype?.description ?? "",
      technology,
      tags: [...(archetype?.tags ?? []), ...splitList(tags)],
      properties: new Map(),
    };
    const known = [sourceId, targetId].map((id) => this.#findScoped(id, scope));
    this.#deferred.push(() => {
      const [source, target] = [sourceId, targetId].map((id, index) => known[index] ?? this.#findOrWarn(id, scope));
      if (source && target) this.#workspace.relate({ ...details, source, target, at: scope.at });
    });
    return { details };
  }

  /** Looks for an identifier in the enclosing elements, innermost first. Identifiers ignore case. */
  #findScoped(id: string, { element, prefix }: Scope): Element | undefined {
    const key = id.toLowerCase();
    if (key === "this") return element ?? undefined;
    const segments = prefix.split(".");
    for (let length = segments.length - 1; length >= 0; length -= 1) {
      const found = this.#identifiers.get([...segments.slice(0, length), key].join("."));
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #find(id: string, scope: Scope): Element | undefined {
    return this.#findScoped(id, scope) ?? this.#flatIdentifiers.get(id.toLowerCase());
  }

  #findOrWarn(id: string, scope: Scope): Element | undefined {
    const element = this.#find(id, scope);
    if (element === undefined)
      this.#warn(`“${id.slice(0, 60)}” isn't defined, so the lines that use it were skipped.`, scope.at);
    return element;
  }
}

function setField(details: Details, field: string, values: readonly string[]): void {
  const [value = ""] = values;
  if (field === "description" || field === "technology" || field === "instances") details[field] = value;
  else if ((field === "tags" || field === "tag") && details.tags.length < 50)
    details.tags.push(...splitList(values.join(",")));
}
