import type { Design, DesignEdge, DesignNode, Journey } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import type { KindDirectory, SettingError } from "#src/core/design/kind-directory.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";

/** Component types for tests, with the maximum value of each setting. */
const kindTable: ReadonlyMap<
  string,
  { readonly container: boolean; readonly settings: Readonly<Record<string, number>> }
> = new Map([
  ["client", { container: false, settings: {} }],
  ["service", { container: false, settings: { instances: 1000, latencyMs: 60_000 } }],
  ["cache", { container: false, settings: { instances: 1000, hitRatio: 1 } }],
  ["database", { container: false, settings: { instances: 1000, latencyMs: 60_000 } }],
  ["zone", { container: true, settings: { latencyMs: 60_000 } }],
  ["region", { container: true, settings: {} }],
]);

export const testKindIds = [...kindTable.keys()];

export const testKinds: KindDirectory = {
  has: (kind) => kindTable.has(kind),
  isContainer: (kind) => kindTable.get(kind)?.container ?? false,
  isSource: (kind) => kind === "client",
  suggest: (kind) =>
    kind === "store" ? ["cache", "database"] : [findClosestMatch(kind, kindTable.keys()) ?? []].flat(),
  upgradeComponent: (node) => node,
  findByAlias: (word) => {
    const lowercase = word.toLowerCase();
    return lowercase === "store" ? ["cache", "database"] : kindTable.has(lowercase) ? [lowercase] : [];
  },

  numberOf: (kind, settings, name) => {
    const known = kindTable.get(kind)?.settings ?? {};
    if (!Object.hasOwn(known, name)) return undefined;
    const value = isPlainRecord(settings) && Object.hasOwn(settings, name) ? settings[name] : 1;
    return typeof value === "number" ? value : null;
  },
  numericSettings: (kind) => Object.keys(kindTable.get(kind)?.settings ?? {}),
  checkSettings: (kind, settings) => {
    const known = kindTable.get(kind)?.settings ?? {};
    if (!isPlainRecord(settings))
      return [{ path: [], message: "The settings must be an object.", expected: "an object" }];
    return Object.entries(settings).flatMap(([key, value]): SettingError[] => {
      const max = known[key];
      if (!Object.hasOwn(known, key) || max === undefined) {
        return [{ path: [key], message: `"${key}" is not a setting of "${kind}".`, expected: "another key" }];
      }
      if (typeof value === "number" && value >= 0 && value <= max) return [];
      return [{ path: [key], message: `"${key}" is out of range.`, expected: `a number from 0 to ${max}` }];
    });
  },
};

const aliases: ReadonlyMap<string, string> = new Map([
  ["api", "service"],
  ["db", "database"],
]);

/**
 * Builds a design from one string per call chain or group. Each word is a node ID, and its kind is the word without a
 * trailing number.
 *
 * design("client 100/s -> api -> cache(hitRatio 0.9)", "api -> db", "zone: api db", "region: zone")
 *
 * A rate after a node creates a journey with that node's ID. Nodes are 100 px apart, and edge IDs are `e1`, `e2`, and
 * so on.
 */
export function design(...lines: readonly string[]): Design {
  const nodes = new Map<string, DesignNode>();
  const edges = new Map<string, DesignEdge>();
  const journeys = new Map<string, Journey>();
  const node = (id: string): DesignNode => {
    const found = nodes.get(id);
    if (found !== undefined) return found;
    const word = id.replace(/-?\d+$/, "");
    const current = { id, kind: aliases.get(word) ?? word, position: { x: 100 * nodes.size, y: 0 } };
    nodes.set(id, current);
    return current;
  };
  for (const line of lines) {
    const [container, members] = line.split(":");
    if (container !== undefined && members !== undefined) {
      const group = node(container.trim());
      for (const id of members.trim().split(/\s+/)) nodes.set(id, { ...node(id), parent: group.id });
      continue;
    }
    let previous: string | null = null;
    for (const segment of line.split("->")) {
      const match = /^\s*([\w-]+)(?:\(([^)]*)\))?(?:\s+(\d+)\/s)?\s*$/.exec(segment);
      const id = match?.[1];
      if (id === undefined) throw new Error(`Not a node: ${segment}`);
      const current = node(id);
      const settings = match?.[2];
      if (settings !== undefined) {
        const pairs = settings.split(",").map((pair): [string, number] => {
          const [key = "", value = ""] = pair.trim().split(/\s+/);
          return [key, Number(value)];
        });
        nodes.set(id, { ...current, settings: Object.fromEntries(pairs) });
      }
      const rate = match?.[3];
      if (rate !== undefined) journeys.set(id, { id, source: id, ratePerSecond: Number(rate) });
      if (previous !== null) {
        const edge = `e${edges.size + 1}`;
        edges.set(edge, { id: edge, source: previous, target: id });
      }
      previous = id;
    }
  }
  return { ...emptyDesign("Test"), nodes, edges, journeys };
}
