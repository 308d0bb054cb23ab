import type { Preset } from "#src/core/component-api/kind.ts";
import type { Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { Demand, StationDemand } from "#src/core/engine/model/demand.ts";
import { solveDemand } from "#src/core/engine/solve/demand/solve-demand.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import type { OwnLimits } from "#src/core/engine/solve/uncongested-flows.ts";
import type { LimitBasis } from "#src/core/results/verdict-report.ts";
import { minBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { CompiledDesign } from "./compiled-design.ts";
import type { ResolvedNode } from "./resolve/resolved-design.ts";

interface PreparedDesign {
  readonly compiled: CompiledDesign;
  readonly prepared: PreparedModel;
}

const lastDemand = new WeakMap<PreparedModel, Demand>();

/** Returns what each component would get if nothing ran short. Of all limits, only those that the user chose apply. */
export function demandAt({ compiled, prepared }: PreparedDesign, load: number): Demand {
  const last = lastDemand.get(prepared);
  const demand = last?.load === load ? last : solveDemand(prepared, load, ownLimitsOf(compiled));
  lastDemand.set(prepared, demand);
  return demand;
}

/** Returns the demand for a node's servers, or undefined if it has none. */
export function serverDemandOf(compiled: CompiledDesign, demand: Demand, node: number): StationDemand | undefined {
  return demand.stations[compiled.stationOfNode[node] ?? -1];
}

function ownLimitsOf({ rateLimits, resolved }: CompiledDesign): OwnLimits {
  const limiters: number[] = [];
  const shapers: number[] = [];
  for (const [node, limit] of rateLimits) {
    if (!isOwnLimit(required(resolved.nodes[node], "node"))) continue;
    if (limit.type === "shaper") shapers.push(limit.station);
    else if (limit.byOperation === undefined) limiters.push(limit.limiter);
  }
  return { limiters, shapers };
}

/** A limit on the user's own component is deliberate, even if its rate is a guess. */
function isOwnLimit(node: ResolvedNode): boolean {
  const basis = limitBasisOf(node);
  return basis === "configured" || (basis === "estimate" && !isVendorService(node));
}

function isVendorService({ kind, rawSettings }: Pick<ResolvedNode, "kind" | "rawSettings">): boolean {
  return kind.role === "external" || kind.reliability(rawSettings).basis === "service-level";
}

const rateKey = "rateLimitPerSecond";

/** Classifies the rate limit of a node that has one. A preset's quota is documented if its source is the vendor. */
export function limitBasisOf({ node, kind, settings, rawSettings, quotas }: ResolvedNode): LimitBasis {
  const rate = settings[rateKey];
  // The limit follows from a resource: ports, connections, or function instances.
  if (rate === undefined || quotas?.[0]?.scope === "shared") return "quota";
  const isVendor = isVendorService({ kind, rawSettings });
  const [stored, entered] = [node.settings ?? {}, userSettings(node)];
  // Use the closest preset, because a change to its latency or SLA doesn't change its quota.
  const preset = minBy(
    kind.presets.filter((candidate) => candidate.settings[rateKey] === rate),
    (item) => countDifferences(item, stored),
  );
  if (isVendor && preset?.source.confidence === "vendor") return "quota";
  if (entered[rateKey] === undefined) return "estimate";
  // A managed gateway also enforces limits that its customer chooses.
  if (!isVendor || kind.role === "router") return "configured";
  return preset !== undefined && countDifferences(preset, entered) === 0 ? "estimate" : "quota";
}

function countDifferences(preset: Preset, settings: Settings): number {
  return Object.entries(preset.settings).filter(([key, value]) => !sameJson(settings[key], value)).length;
}
