import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import type { ResolvedEdge, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Journey, SettingRange } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { limits } from "#src/core/design/limits.ts";
import { edgeNumberSettings } from "#src/core/design/ranges.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import type { Factor } from "./sensitivity-result.ts";

/** An input without a range is varied by this fraction in each direction. */
const defaultVariation = 0.1;

export function hasRanges(design: Design): boolean {
  return [design.nodes, design.edges, design.journeys].some((table) =>
    [...table.values()].some(({ ranges }) => Object.keys(ranges ?? {}).length > 0),
  );
}

/** Lists the inputs for the sensitivity analysis to vary: those that have a range in the design. */
export function rangedFactors(analysis: PreparedAnalysis): readonly Factor[] {
  const { resolved } = analysis.compiled;
  return [
    ...[...resolved.design.journeys.values()].flatMap((journey) => {
      const range = journey.ranges?.ratePerSecond;
      return range === undefined ? [] : [journeyFactor(resolved.design, journey, range, "range")];
    }),
    ...resolved.nodes.flatMap((node) =>
      node.kind.form.flatMap((field) => {
        const range = getOwn(node.node.ranges, field.name);
        return range === undefined ? [] : nodeFactor(node, field, range, "range");
      }),
    ),
    ...resolved.edges.flatMap((edge) =>
      edgeSettingFields.flatMap((field) => {
        const range = getOwn(edge.edge.ranges, field.name);
        return range === undefined ? [] : edgeFactor(edge, field, range, "range");
      }),
    ),
  ];
}

/**
 * Lists the inputs to vary by ±10% if the design has no ranges: the explicit values and basic defaults of the
 * components that journeys use. Skips a latency that capacity already determines.
 */
export function assumedFactors(analysis: PreparedAnalysis): readonly Factor[] {
  const { compiled, loadIndependent } = analysis;
  const { resolved } = compiled;
  const visited = new Set(loadIndependent.nodesOfJourney.flat());
  return [
    ...[...resolved.design.journeys.values()].flatMap((journey) => {
      if (journey.users !== undefined) return userFactors(journey);
      if (!(journeyRatePerSecond(resolved.design, journey) > 0)) return [];
      return [
        journeyFactor(
          resolved.design,
          journey,
          null,
          journey.ratePerSecond === undefined && journey.arrivals?.pattern !== "trace" ? "default" : "stated",
        ),
      ];
    }),
    ...resolved.nodes
      .filter((node) => visited.has(node.index))
      .flatMap((node) =>
        node.kind.form.flatMap((field) => {
          const isExplicit = getOwn(node.node.settings, field.name) !== undefined;
          if (!isExplicit && (field.advanced || field.group === "Failure")) return [];
          if (field.name === "latencyMs" && isServiceTimeOnly(node)) return [];
          return nodeFactor(node, field, null, isExplicit ? "stated" : "default");
        }),
      ),
    ...resolved.edges
      .filter((edge) => visited.has(edge.source.index) && visited.has(edge.target.index))
      .flatMap((edge) =>
        edgeSettingFields.flatMap((field) => {
          const isExplicit = getOwn(edge.edge.settings, field.name) !== undefined;
          if (!isExplicit && field.name !== "networkMs") return [];
          return edgeFactor(edge, field, null, isExplicit ? "stated" : "default");
        }),
      ),
  ];
}

function getOwn<Value>(record: Readonly<Record<string, Value>> | undefined, key: string): Value | undefined {
  return record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
}

/** Returns true if the latency is entirely service time, with no added delay. */
function isServiceTimeOnly({ serving }: ResolvedNode): boolean {
  return serving !== null && serving.latencyMs <= (serving.concurrency / serving.capacityPerSecond) * 1000 * (1 + 1e-6);
}

function journeyFactor(design: Design, journey: Journey, range: SettingRange | null, basis: Factor["basis"]): Factor {
  const likely = journeyRatePerSecond(design, journey);
  return {
    of: "journey",
    id: journey.id,
    setting: "ratePerSecond",
    title: `${journey.name ?? journey.id}: rate`,
    unit: "per second",
    likely,
    ...bounds(likely, range, { integer: false, minimum: 0, maximum: Number.MAX_VALUE }),
    basis,
  };
}

/**
 * Returns the inputs to vary for a journey with a fixed number of users: the user count and the time between requests
 * (think time).
 */
function userFactors({ id, name, users = 0, thinkTimeMs = 0 }: Journey): readonly Factor[] {
  const base = { of: "journey", id, basis: "stated" } as const;
  const count = { integer: true, minimum: 1, maximum: limits.users };
  const time = { integer: false, minimum: 0, maximum: Number.MAX_VALUE };
  const factors: readonly Factor[] = [
    {
      ...base,
      setting: "users",
      title: `${name ?? id}: users`,
      unit: "count",
      likely: users,
      ...bounds(users, null, count),
    },
    {
      ...base,
      setting: "thinkTimeMs",
      title: `${name ?? id}: think time`,
      unit: "ms",
      likely: thinkTimeMs,
      ...bounds(thinkTimeMs, null, time),
    },
  ];
  return factors.filter(({ likely, integer }) => canBeVaried(likely, integer ? "integer" : "number"));
}

function nodeFactor(
  { node, settings }: ResolvedNode,
  field: SettingField,
  range: SettingRange | null,
  basis: Factor["basis"],
): readonly Factor[] {
  const likely = settings[field.name];
  if (field.input !== "number" && field.input !== "integer") return [];
  if (typeof likely !== "number" || (range === null && !canBeVaried(likely, field.input))) return [];
  const constraints = {
    integer: field.input === "integer",
    minimum: field.minimum ?? Number.NEGATIVE_INFINITY,
    maximum: field.maximum ?? Number.POSITIVE_INFINITY,
  };
  return [
    {
      of: "node",
      id: node.id,
      setting: field.name,
      title: `${node.name ?? node.id}: ${field.title.toLowerCase()}`,
      unit: field.unit,
      likely,
      ...bounds(likely, range, constraints),
      basis,
    },
  ];
}

function edgeFactor(
  edge: ResolvedEdge,
  field: SettingField,
  range: SettingRange | null,
  basis: Factor["basis"],
): readonly Factor[] {
  if (!edgeNumberSettings.includes(field.name)) return [];
  const explicit = getOwn(edge.edge.settings, field.name);
  const likely = explicit ?? (field.name === "networkMs" ? edge.networkMs : field.defaultValue);
  if (typeof likely !== "number" || (range === null && !canBeVaried(likely, field.input))) return [];
  const constraints = {
    integer: field.input === "integer",
    minimum: field.minimum ?? 0,
    maximum: field.maximum ?? Number.MAX_VALUE,
  };
  const edgeLabel = `${edge.source.node.name ?? edge.source.node.id} → ${edge.target.node.name ?? edge.target.node.id}`;
  return [
    {
      of: "edge",
      id: edge.edge.id,
      setting: field.name,
      title: `${edgeLabel}: ${field.title.toLowerCase()}`,
      unit: field.unit,
      likely,
      ...bounds(likely, range, constraints),
      basis,
    },
  ];
}

/** Returns false if a 10% change has no effect, as for 0 or a small integer. */
function canBeVaried(likely: number, input: string): boolean {
  return input === "integer" ? likely * defaultVariation >= 1 : likely > 0;
}

type Constraints = Pick<Factor, "integer" | "minimum" | "maximum">;

function bounds(
  likely: number,
  range: SettingRange | null,
  constraints: Constraints,
): Constraints & Pick<Factor, "low" | "high"> {
  if (range !== null) return { ...constraints, low: range[0], high: range[1] };
  const delta = constraints.integer ? Math.round(likely * defaultVariation) : likely * defaultVariation;
  return {
    ...constraints,
    low: Math.max(constraints.minimum, likely - delta),
    high: Math.min(constraints.maximum, likely + delta),
  };
}
