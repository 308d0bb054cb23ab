import { appendTo, getOrCreate, keyBy } from "#src/core/util/collections.ts";
import { asList, asRecord, asRecords, asText, type JsonRecord } from "#src/io/import/json-source.ts";
import type { Reference, Resource } from "./resource.ts";

/** One instance of a module. */
interface Scope {
  /** The module instance's address and a period, or "" for the root module. */
  readonly prefix: string;
  readonly config: JsonRecord;
  /** The `module` block and the scope that contains it. Null for the root module. */
  readonly call: { readonly block: JsonRecord; readonly caller: Scope; readonly index: string } | null;
}

const maxModuleHops = 24;
const maxExpressionDepth = 12;
/** An expression with more targets than this is a list of everything, such as all subnets of a large network. */
const maxTargets = 100;
const indexPattern = String.raw`(?:\[("[^"]*"|\d+)\])?`;
const resourcePattern = new RegExp(String.raw`^((?:data\.)?\w+\.[\w-]+)${indexPattern}`);
const outputPattern = new RegExp(String.raw`^module\.([\w-]+)${indexPattern}\.([\w-]+)`);

/**
 * Finds references in a plan's configuration, which shows them even if the values aren't known yet. It follows module
 * variables and outputs. Terraform leaves local values and dynamic blocks out of the plan.
 */
export class ConfigReferences {
  private readonly root: Scope;
  /** Resource instances by module prefix, type, and name. */
  private readonly instances = new Map<string, Resource[]>();
  /** The prefixes of a module call's instances, by the caller's prefix and the call's name. */
  private readonly moduleInstances = new Map<string, Set<string>>();
  private readonly scopes = new Map<string, Scope>();
  private readonly resolved = new Map<string, readonly Resource[]>();
  private readonly blocks = new Map<JsonRecord, ReadonlyMap<unknown, JsonRecord>>();

  constructor(configuration: unknown, resources: readonly Resource[]) {
    this.root = { prefix: "", config: asRecord(asRecord(configuration)["root_module"]), call: null };
    this.scopes.set("", this.root);
    for (const resource of resources) {
      appendTo(this.instances, `${resource.modulePrefix}${resource.type}.${resource.name}`, resource);
      let caller = this.root;
      for (const [step, name = "", index = ""] of resource.modulePrefix.matchAll(
        /module\.([\w-]+)(?:\[("[^"]*"|\d+)\])?\./g,
      )) {
        const [prefix, key] = [`${caller.prefix}${step}`, `${caller.prefix}${name}`];
        this.moduleInstances.set(key, (this.moduleInstances.get(key) ?? new Set<string>()).add(prefix));
        caller = this.scopeOf(caller, name, prefix, unquote(index));
      }
    }
  }

  referencesOf(resource: Resource): readonly Reference[] {
    const scope = this.scopes.get(resource.modulePrefix);
    const block = scope && this.blocksOf(scope.config).get(`${resource.type}.${resource.name}`);
    if (scope === undefined || block === undefined) return [];
    const references: Reference[] = [];
    const add = (expression: unknown, keys: readonly string[]): void => {
      if (keys.length > maxExpressionDepth || typeof expression !== "object" || expression === null) return;
      const path = keys.filter((key) => !/^\d+$/.test(key)).join(".");
      for (const target of this.resolve(expression, scope, block, resource.index, 0))
        references.push({ target, path, block: keys.slice(0, 2).join(".") });
      for (const [key, child] of Object.entries(expression))
        if (key !== "references" && key !== "constant_value") add(child, [...keys, key]);
    };
    add(block["expressions"], []);
    const dependencies = this.resolve({ references: block["depends_on"] }, scope, block, "", 0);
    return [...references, ...dependencies.map((target) => ({ target, path: null, block: "" }))];
  }

  private blocksOf(config: JsonRecord): ReadonlyMap<unknown, JsonRecord> {
    return getOrCreate(this.blocks, config, () => keyBy(asRecords(config["resources"]), (each) => each["address"]));
  }

  private scopeOf(caller: Scope, name: string, prefix: string, index: string): Scope {
    const block = asRecord(asRecord(caller.config["module_calls"])[name]);
    return getOrCreate(this.scopes, prefix, () => ({
      prefix,
      config: asRecord(block["module"]),
      call: { block, caller, index },
    }));
  }

  /** `index` is the instance of `block` that the expression belongs to. */
  private resolve(
    expression: unknown,
    scope: Scope,
    block: JsonRecord,
    index: string,
    hops: number,
  ): readonly Resource[] {
    const textsOf = (value: unknown) => asList(asRecord(value)["references"]).flatMap((text) => asText(text) ?? []);
    const own = textsOf(expression);
    const usesOwnIndex = own.some((text) => /^(?:each\.|count\.index)/.test(text));
    const all = own.some((text) => text.startsWith("each.value"))
      ? [...own, ...textsOf(block["for_each_expression"])]
      : own;
    // Terraform lists each prefix of a reference too, and `a.b` after `a.b[0]` would select every instance.
    const indexed = new Set(all.flatMap((text) => (text.includes("[") ? text.slice(0, text.indexOf("[")) : [])));
    const targets = new Set<Resource>();
    for (const text of new Set(all)) {
      const found = indexed.has(text) ? [] : this.resolveText(text, scope, hops);
      const same = usesOwnIndex ? found.filter((target) => (target.index || moduleIndexOf(target)) === index) : [];
      for (const target of same.length > 0 ? same : found) if (targets.size < maxTargets) targets.add(target);
    }
    return [...targets];
  }

  private resolveText(text: string, scope: Scope, hops: number): readonly Resource[] {
    const key = `${scope.prefix} ${text}`;
    const known = this.resolved.get(key);
    if (known !== undefined || hops > maxModuleHops) return known ?? [];
    // The empty entry ends a cycle of variables and outputs.
    this.resolved.set(key, []);
    const targets = this.findTargets(text, scope, hops + 1).slice(0, maxTargets);
    this.resolved.set(key, targets);
    return targets;
  }

  private findTargets(text: string, scope: Scope, hops: number): readonly Resource[] {
    const variable = /^var\.([\w-]+)/.exec(text)?.[1];
    if (variable !== undefined) {
      if (scope.call === null) return [];
      const { block, caller, index } = scope.call;
      return this.resolve(asRecord(block["expressions"])[variable], caller, block, index, hops);
    }
    const [, module, moduleIndex, output = ""] = outputPattern.exec(text) ?? [];
    if (module !== undefined) {
      const exact = `${scope.prefix}module.${module}${moduleIndex === undefined ? "" : `[${moduleIndex}]`}.`;
      const prefixes = moduleIndex === undefined ? this.moduleInstances.get(`${scope.prefix}${module}`) : undefined;
      return [...(prefixes ?? [exact])].slice(0, maxTargets).flatMap((prefix) => {
        const child = this.scopeOf(scope, module, prefix, unquote(moduleIndex ?? ""));
        return this.resolve(asRecord(asRecord(child.config["outputs"])[output])["expression"], child, {}, "", hops);
      });
    }
    const [, name = "", index] = resourcePattern.exec(text) ?? [];
    const instances = this.instances.get(`${scope.prefix}${name}`) ?? [];
    return index === undefined
      ? instances
      : instances.filter((each) => each.index === "" || each.index === unquote(index));
  }
}

function unquote(index: string): string {
  return index.replaceAll('"', "");
}

function moduleIndexOf({ modulePrefix }: Resource): string {
  return modulePrefix.endsWith("].") ? unquote(modulePrefix.slice(modulePrefix.lastIndexOf("[") + 1, -2)) : "";
}
