import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { appendTo, isObject, keyBy, unique } from "#src/core/util/collections.ts";
import { asList, asRecords, asString, asText, fieldAt, type JsonRecord } from "#src/io/import/json-source.ts";
import { flatten, pathsOf } from "./read-resources.ts";
import { moduleOf, providerRegion, type Resource } from "./resource.ts";

/** One instance of a module. */
interface Scope {
  /** The `module` block, whose own `module` field has the module's configuration. */
  readonly call: unknown;
  readonly index: string;
  readonly caller: Scope | undefined;
  /** The instances of the modules that it calls, by name and index. */
  readonly modules: Map<string, Map<string, Scope>>;
  /** Resource instances by type and name. */
  readonly instances: Map<string, Resource[]>;
  readonly resolved: Map<string, readonly Resource[]>;
}

const maxModuleHops = 24;
const maxExpressionDepth = 16;
/** An expression with more targets than this is a list of everything, such as all subnets of a large network. */
const maxTargets = 100;
/** A type or a keyword such as "var", a name, an index, and an attribute. */
const referencePattern = /^((?:data\.)?\w+)\.([\w-]+)(?:\["?((?<=")[^"]*|\d+)"?\])?(?:\.([\w-]+))?/;
const modulePattern = /module\.([\w-]+)(?:\["?((?<=")[^"]*|\d+)"?\])?\./g;

const textsOf = (expression: unknown): string[] => asList(fieldAt(expression, "references")).map(asString);

function createScope(call: unknown, index: string, caller?: Scope): Scope {
  return { call, index, caller, modules: new Map(), instances: new Map(), resolved: new Map() };
}

function enterModule(caller: Scope, name: string, index = ""): Scope {
  const instances = caller.modules.getOrInsertComputed(name, () => new Map());
  return instances.getOrInsertComputed(index, () =>
    createScope(fieldAt(caller.call, "module", "module_calls", name), index, caller),
  );
}

/**
 * Adds the regions and references in a plan's configuration, which shows them even if the values aren't known yet. It
 * follows module variables and outputs. Terraform leaves local values and dynamic blocks out of the plan.
 */
export function readConfiguration(plan: JsonRecord, resources: readonly Resource[]): void {
  const root = createScope({ module: fieldAt(plan, "configuration", "root_module") }, "");
  const placed = resources.map((resource) => {
    const address = `${resource.type}.${resource.name}`;
    let scope = root;
    for (const [, name = "", index] of resource.modulePrefix.matchAll(modulePattern))
      scope = enterModule(scope, name, index);
    appendTo(scope.instances, address, resource);
    return { resource, scope, address };
  });
  for (const [blocks, members] of Map.groupBy(placed, ({ scope }) => fieldAt(scope.call, "module", "resources"))) {
    const byAddress = keyBy(asRecords(blocks), ({ address }) => address);
    for (const { resource, scope, address } of members) {
      const block = byAddress.get(address) ?? {};
      const add = (expression: unknown, keys: readonly string[]): void => {
        if (keys.length > maxExpressionDepth || !isObject(expression)) return;
        for (const target of resolve(expression, scope, 0, block, resource.index))
          resource.references.push({ target, ...pathsOf(keys) });
        for (const [key, child] of Object.entries(expression))
          if (key !== "references" && key !== "constant_value") add(child, [...keys, key]);
      };
      add(block["expressions"], []);
      add({ references: block["depends_on"] }, []);
      resource.attributes.push(
        ...flatten({ [providerRegion]: asText(readRegion(plan, asString(block["provider_config_key"]))) }),
      );
    }
  }
}

/** Returns a provider's region, if it's a constant or a root variable. */
function readRegion({ configuration, variables }: JsonRecord, provider: string): unknown {
  const region = fieldAt(configuration, "provider_config", provider, "expressions", "region");
  if (textsOf(region).length === 0) return fieldAt(region, "constant_value");
  // The key of a module's own provider has a colon, and a plan omits that module's variables.
  const [, name = ""] = /^[^:]* var\.([\w-]+)$/.exec(`${provider} ${textsOf(region)}`) ?? [];
  const isSensitive = fieldAt(configuration, "root_module", "variables", name, "sensitive");
  return (!isSensitive && fieldAt(variables, name, "value")) || "unknown";
}

/** `index` is the instance of `block` that the expression belongs to. */
function resolve(
  expression: unknown,
  scope: Scope,
  hops: number,
  block?: unknown,
  index?: string,
): readonly Resource[] {
  const own = textsOf(expression);
  const usesOwnIndex = own.some((text) => /^(?:each\.|count\.index)/.test(text));
  const usesItem = own.some((text) => text.startsWith("each.value"));
  const all = unique(usesItem ? own.concat(textsOf(fieldAt(block, "for_each_expression"))) : own);
  // Terraform lists each prefix of a reference too, and `a.b` after `a.b[0]` would select every instance.
  const indexed = new Set(all.map((text) => /^[^[]*(?=\[)/.exec(text)?.[0]));
  const targets = all.flatMap((text) => {
    if (indexed.has(text) || hops > maxModuleHops) return [];
    const found = scope.resolved.getOrInsertComputed(text, () => {
      // The empty entry ends a cycle of variables and outputs.
      scope.resolved.set(text, []);
      return findTargets(text, scope, hops + 1).slice(0, maxTargets);
    });
    return usesOwnIndex ? prefer(found, (target) => (target.index || moduleOf(target).index) === index) : found;
  });
  return unique(targets).slice(0, maxTargets);
}

function findTargets(text: string, scope: Scope, hops: number): readonly Resource[] {
  const [, type, name = "", index, output] = referencePattern.exec(text) ?? [];
  const { call, caller, modules, instances } = scope;
  if (type === "var" && caller) return resolve(fieldAt(call, "expressions", name), caller, hops, call, scope.index);
  if (type === "module" && output) {
    const children = (index === undefined && modules.get(name)?.values()) || [enterModule(scope, name, index)];
    return [...children]
      .slice(0, maxTargets)
      .flatMap((child) => resolve(fieldAt(child.call, "module", "outputs", output, "expression"), child, hops));
  }
  return instances.get(`${type}.${name}`)?.filter((each) => !index || !each.index || each.index === index) ?? [];
}
