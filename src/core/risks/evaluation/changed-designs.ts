import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { loadReports } from "#src/core/compile/results/load-reports.ts";
import { applyEffects, type ScenarioState } from "#src/core/compile/scenario.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import type { WhatIfQuery } from "#src/core/component-api/rules/failure-rule.ts";
import type { ChangedDesign } from "#src/core/component-api/rules/rule-facts.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { computeSaturationLoads } from "#src/core/engine/solve/limits/saturation-loads.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { type AnalysisReport, utilizationTarget } from "#src/core/results/analysis-report.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { once } from "#src/core/util/once.ts";
import { type CompiledState, cachedStateWithEffects, compileState } from "#src/core/what-if/outage-states.ts";
import { designWithoutNode, restrictToSubgraph } from "#src/core/what-if/remove-node.ts";
import { journeyGroupsOf } from "#src/core/what-if/scenario-analysis.ts";
import { findExceededLimit } from "../exceeded-limit.ts";

interface CompiledVariant extends CompiledState {
  /** The load multiple at which each node saturates, by node ID. */
  readonly breakingLoads: () => ReadonlyMap<string, number>;
  /** Caches the last result, because consecutive calls usually use the same load. */
  last: { readonly load: number; readonly result: ChangedDesign } | null;
}

/** Limits memory use by capping the total node count of all cached designs. */
const maxCachedNodes = 20_000;

/**
 * Solves variants of the analyzed design under the same scenario. Each variant is compiled once and reused at every
 * load.
 */
export class ChangedDesigns {
  private readonly analysis: PreparedAnalysis;
  private readonly catalog: Catalog;
  private readonly cache = new GenerationalCache<CompiledVariant | null>(maxCachedNodes);
  private baseline: AnalysisReport | null = null;

  constructor(analysis: PreparedAnalysis, catalog: Catalog) {
    this.analysis = analysis;
    this.catalog = catalog;
  }

  /** Returns null if the changed design can't be solved. */
  at(question: WhatIfQuery, load: number): ChangedDesign | null {
    const changed = this.cache.getOrCreate(
      JSON.stringify(question),
      () => this.compile(question),
      (variant) => variant?.compiled.resolved.nodes.length ?? 1,
    );
    if (changed === null) return null;
    if (changed.last?.load !== load)
      changed.last = {
        load,
        result: { ...createChangedDesign(changed, load), meetsLimits: once(() => this.keepsLimits(changed, load)) },
      };
    return changed.last.result;
  }

  private keepsLimits({ compiled: { state } }: CompiledVariant, load: number): boolean {
    const changed = prepareAnalysis(state.design, this.catalog, state);
    if (!changed.ok) return false;
    const options = { mayBePending: true, pathsOf: [], isTrial: true };
    if (this.baseline?.load !== load) this.baseline = reportAt(this.analysis, load, options);
    const change = { before: this.baseline, after: reportAt(changed.value, load, options) };
    return findExceededLimit(this.analysis.compiled.state.design, change, utilizationTarget) === null;
  }

  private compile(question: WhatIfQuery): CompiledVariant | null {
    const state = this.stateOf(question);
    const variant = state === null ? null : compileState(state, this.catalog);
    if (variant === null) return null;
    const { compiled, prepared } = variant;
    const ids = compiled.model.nodeIds;
    const saturationLoads = once(
      () => new Map(computeSaturationLoads(prepared).map((first) => [ids[first.node] ?? "", first.load])),
    );
    return { compiled, prepared, breakingLoads: saturationLoads, last: null };
  }

  /** Applies a what-if change. If it targets only existing nodes, the design is pruned to the affected journeys. */
  private stateOf({ effects = [], edit, without }: WhatIfQuery): ScenarioState | null {
    if (without !== undefined) return this.stateWithout(without);
    if (edit === undefined) return cachedStateWithEffects(this.analysis, this.catalog, effects);
    const { state, resolved } = this.analysis.compiled;
    const added = new Set<string | undefined>((edit.newNodes ?? []).map(({ id }) => id));
    const touched = [
      ...effects.map(({ target }) => target),
      ...Object.keys(edit.nodeSettings ?? {}),
      ...Object.keys(edit.edgeSettings ?? {}).map((id) => state.design.edges.get(id)?.source),
      ...(edit.newEdges ?? []).flatMap(({ source, target }) => [source, target]),
    ].flatMap((id) => {
      if (added.has(id)) return [];
      // A change to a group also affects its members, so the design can't be pruned.
      const node = resolved.nodeById.get(id ?? "");
      return [node === undefined || node.kind.isContainer ? null : node.index];
    });
    const nodeIndexes = touched.filter((index) => index !== null);
    const prunedDesign =
      nodeIndexes.length < touched.length ? state.design : journeyGroupsOf(this.analysis).subdesignFor(nodeIndexes);
    const edited = valueOrNull(applyEdit(prunedDesign, { edit, kinds: createKindDirectory(this.catalog) }));
    return edited === null ? null : valueOrNull(applyEffects({ ...state, design: edited }, effects, this.catalog));
  }

  private stateWithout(id: string): ScenarioState | null {
    const { state, resolved } = this.analysis.compiled;
    const index = resolved.nodeById.get(id)?.index;
    const remaining = designWithoutNode(resolved, id);
    if (remaining === null || index === undefined) return null;
    return {
      ...state,
      design: restrictToSubgraph(remaining.design, journeyGroupsOf(this.analysis).subdesignFor([index])),
    };
  }
}

function valueOrNull<Value>(
  result: { readonly ok: true; readonly value: Value } | { readonly ok: false },
): Value | null {
  return result.ok ? result.value : null;
}

function createChangedDesign(
  { compiled, prepared, breakingLoads: saturationLoads }: CompiledVariant,
  load: number,
): Omit<ChangedDesign, "meetsLimits"> {
  const { model, resolved, stationOfNode } = compiled;
  let cachedSolution: Solution | null = null;
  const solution = (): Solution => {
    cachedSolution ??= solveModel(prepared, load, { details: false });
    return cachedSolution;
  };
  const loads = once(() => loadReports(compiled, solution()).parts);
  return {
    saturationLoadOf: (id) => saturationLoads().get(id) ?? Number.POSITIVE_INFINITY,
    node: (id) => {
      const index = resolved.nodeById.get(id)?.index ?? -1;
      const station = solution().stations[stationOfNode[index] ?? -1];
      const demand = station && loads()[index];
      return station === undefined || demand === undefined
        ? null
        : {
            ...demand,
            capacityPerSecond: demand.capacityPerSecond ?? station.capacityPerSecond,
            arrivalsPerSecond: station.arrivalsPerSecond,
            utilization: station.utilization,
            saturated: station.saturated,
          };
    },
    journey: (id) => {
      const journey = solution().journeys[model.journeyIds.indexOf(id)];
      if (journey === undefined) return null;
      const { offeredPerSecond, completedPerSecond, distribution } = journey;
      return {
        offeredPerSecond,
        completedPerSecond,
        latencyMs: (percentile) => (distribution === null ? null : quantile(distribution, percentile / 100)),
      };
    },
  };
}
