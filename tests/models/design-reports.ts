import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { applyScenario, type ScenarioState } from "#src/analysis/compile/scenario.ts";
import { fullReportAt, withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import {
  type SolverJourney,
  type SolverNode,
  type SolverReport,
  withSolverFields,
} from "#src/core/results/solver-report.ts";
import { once } from "#src/core/util/once.ts";

export type NodeText = readonly [id: string, kind: string, settings?: object, parent?: string, reason?: string];
/** The edge ID defaults to "source-target". */
export type EdgeText = readonly [source: string, target: string, settings?: object, id?: string];

/** A compact design definition. Network latency defaults to 0, so that results match queueing theory. */
export interface DesignText {
  readonly nodes: readonly NodeText[];
  readonly edges: readonly EdgeText[];
  /** Defaults to one journey "j" that starts at the first node. */
  readonly journeys?: readonly object[];
  readonly ratePerSecond?: number;
  readonly operation?: "read" | "write";
  readonly requirements?: object;
  readonly prices?: object;
  readonly entities?: readonly object[];
  readonly scenarios?: readonly object[];
  /** Infers `networkMs` from zones instead of defaulting it to 0. */
  readonly inferNetwork?: boolean;
  /** Treats unset values as assumptions, as in a typed design. */
  readonly isSketch?: boolean;
}

function fileOf(text: DesignText): string {
  const { ratePerSecond = 100, operation = "read" } = text;
  const journey = { id: "j", source: text.nodes[0]?.[0], operation, ratePerSecond };
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    ...(text.requirements && { requirements: text.requirements }),
    ...(text.prices && { prices: text.prices }),
    ...(text.entities && { entities: text.entities }),
    journeys: text.journeys ?? [journey],
    nodes: text.nodes.map(([id, kind, settings, parent, reason]) => ({
      id,
      kind,
      ...(text.isSketch && { guessed: {} }),
      ...(settings && { settings }),
      ...(parent && { parent }),
      ...(reason && { reason }),
    })),
    edges: text.edges.map(([source, target, settings, id]) => ({
      id: id ?? `${source}-${target}`,
      source,
      target,
      settings: text.inferNetwork === true ? (settings ?? {}) : { networkMs: 0, ...settings },
    })),
    scenarios: text.scenarios ?? [],
  });
}

function designFrom(file: string): Design {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

export function designOf(text: DesignText): Design {
  return designFrom(fileOf(text));
}

function scenarioOf(design: Design, id: string): ScenarioState {
  const scenario = design.scenarios.get(id);
  if (scenario === undefined) throw new Error(`No scenario ${id}`);
  const applied = applyScenario(design, scenario, catalog);
  if (!applied.ok) throw new Error(JSON.stringify(applied.problem));
  return applied.value;
}

/** Prepares an analysis through the full pipeline, starting from the design file's JSON. */
function analysisOf(text: DesignText, scenario?: string): PreparedAnalysis {
  const design = designOf(text);
  const state = scenario === undefined ? undefined : scenarioOf(design, scenario);
  const prepared = prepareAnalysis(state?.design ?? design, catalog, state);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return prepared.value;
}

/** A report with lookups that throw for an unknown ID, so that a test can't pass on a missing entry. */
export interface TestReport {
  readonly report: SolverReport;
  readonly analysis: PreparedAnalysis;
  node(id: string): SolverNode;
  edge(id: string): EdgeReport;
  journey(id?: string): SolverJourney;
}

function testReportOf(analysis: PreparedAnalysis, load = 1): TestReport {
  const metrics = reportAt(analysis, load);
  // Risks solve variants of the design, and don't change the rows that the lookups return.
  const fullReport = once(() => withSolverFields(withCheckedRisks(analysis, catalog, metrics)));
  return {
    get report() {
      return fullReport();
    },
    analysis,
    node: (id) => named(metrics.nodes, id),
    edge: (id) => named(metrics.edges, id),
    journey: (id = "j") => named(metrics.journeys, id),
  };
}

export function reportOf(
  text: DesignText,
  { load = 1, scenario }: { load?: number; scenario?: string } = {},
): TestReport {
  return testReportOf(analysisOf(text, scenario), load);
}

export function reportAfter(text: DesignText, edit: DesignEdit): SolverReport {
  const edited = applyEdit(designOf(text), { edit, kinds: kindDirectory });
  if (!edited.ok) throw new Error(JSON.stringify(edited.problem));
  const prepared = prepareAnalysis(edited.value, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return fullReportAt(prepared.value, catalog, 1);
}

export function named<Item extends { readonly id: string }>(items: readonly Item[], id: string): Item {
  const item = items.find((candidate) => candidate.id === id);
  if (item === undefined) throw new Error(`The report has no "${id}"`);
  return item;
}

export function present<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Error("Expected a value, but got none");
  return value;
}

/**
 * Returns node settings for this mean service time and server count. Service times are exponential unless `more`
 * overrides that.
 */
export function serves(serviceMs: number, servers = 1, more: object = {}): object {
  return { concurrency: servers, capacityPerSecond: (servers * 1000) / serviceMs, latencyMs: serviceMs, ...more };
}

export const client: NodeText = ["client", "client"];
