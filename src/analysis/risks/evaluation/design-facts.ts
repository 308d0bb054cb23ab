import { type PreparedAnalysis, solutionAt } from "#src/analysis/compile/analyze.ts";
import { instanceCountSettings } from "#src/analysis/compile/instance-count-settings.ts";
import { edgesForJourney, followsRoutes } from "#src/analysis/compile/resolve/call-conditions.ts";
import { meanCalls } from "#src/analysis/compile/resolve/call-plan.ts";
import { callerWaits } from "#src/analysis/compile/resolve/caller-waits.ts";
import { electsLeader, replicationModeAt } from "#src/analysis/compile/resolve/elects-leader.ts";
import { primaryOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import {
  containersOf,
  outgoingEdges,
  type ResolvedDesign,
  type ResolvedEdge,
  type ResolvedNode,
} from "#src/analysis/compile/resolve/resolved-design.ts";
import { equalsSubject, subjectOfAll, subjectUnder } from "#src/analysis/metrics/equal-components.ts";
import {
  explainFixedInstances,
  explainShardedScaling,
  explainUnitScaling,
  hotShardAdvice,
} from "#src/analysis/remedies/scalable-nodes.ts";
import type {
  CallFacts,
  DesignFacts,
  JourneyFacts,
  NodeFacts,
  VisitFacts,
} from "#src/core/component-api/rules/rule-facts.ts";
import type { Settings } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { AnalysisReport, EdgeReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { handlesLoad } from "#src/core/results/verdict-report.ts";
import { indexById, keyBy, maxBy, sumBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import { journeyFacts } from "./journey-facts.ts";
import { quotaRemedyOf } from "./quota-remedy.ts";

/** Adapts a report to the view that rules read, lazily. If its journeys are rows, `totals` has the stored ones. */
export function createDesignFacts(
  analysis: PreparedAnalysis,
  report: AnalysisReport,
  today = report,
  totals?: DesignFacts,
): DesignFacts {
  return new LazyDesignFacts(analysis, report, today, totals);
}

class LazyDesignFacts implements DesignFacts {
  readonly load: number;
  readonly handlesLoad: boolean;
  readonly requirements: DesignFacts["requirements"];
  readonly journeys: readonly JourneyFacts[];
  readonly nodes: readonly NodeFacts[];
  readonly peakFactor: number;
  readonly monthlyCost: number | null;
  readonly analysis: PreparedAnalysis;
  readonly resolved: ResolvedDesign;
  readonly availabilities: ReadonlyMap<string, number>;
  readonly edgeReports: ReadonlyMap<string, EdgeReport>;
  readonly replicas: ReadonlyMap<string, AnalysisReport["data"]["replicas"][number]>;
  readonly stores: ReadonlyMap<string, NonNullable<NodeFacts["store"]>>;
  readonly growth: ReadonlyMap<string, NonNullable<NodeFacts["growth"]>>;
  readonly freshness: AnalysisReport["data"]["freshness"];
  readonly sharding: AnalysisReport["data"]["sharding"];
  private readonly nodeById: ReadonlyMap<string, NodeFacts>;
  private readonly callById = new Map<string, CallFacts>();
  private readonly edgeSettingCache = new Map<string, boolean>();

  constructor(analysis: PreparedAnalysis, report: AnalysisReport, today: AnalysisReport, totals?: DesignFacts) {
    const { resolved } = analysis.compiled;
    this.analysis = analysis;
    this.resolved = resolved;
    this.load = report.load;
    this.handlesLoad = handlesLoad(today.verdict);
    this.requirements = resolved.design.requirements;
    this.peakFactor = report.cost.peakFactor;
    this.monthlyCost = report.cost.monthlyTotal;
    this.journeys = journeyFacts(analysis, report, totals);
    this.availabilities = new Map(report.nodes.map(({ id, availability }) => [id, availability]));
    this.edgeReports = indexById(report.edges);
    this.replicas = keyBy(report.data.replicas, (replica) => replica.edge);
    this.stores = keyBy(report.data.stores, (store) => store.node);
    this.growth = growthFacts(resolved, report);
    this.freshness = report.data.freshness;
    this.sharding = report.data.sharding;
    this.nodes = resolved.nodes.flatMap((node) => {
      const metrics = report.nodes[node.index];
      if (node.kind.isContainer || metrics === undefined) return [];
      return new LazyNodeFacts(this, node, metrics, today.nodes[node.index] ?? metrics);
    });
    this.nodeById = indexById(this.nodes);
  }

  isSetOnAnyEdge(setting: string): boolean {
    return this.edgeSettingCache.getOrInsertComputed(setting, () =>
      this.resolved.edges.some(({ edge }) => hasOwnSetting(edge, setting)),
    );
  }

  part(id: string): NodeFacts {
    return required(this.nodeById.get(id), `component "${id}"`);
  }

  call(edge: ResolvedEdge): CallFacts {
    return this.callById.getOrInsertComputed(edge.edge.id, () => callFacts(this, edge));
  }
}

class LazyNodeFacts implements NodeFacts {
  readonly id: string;
  readonly name: string;
  readonly kind: string;
  readonly role: NodeFacts["role"];
  readonly definition: NodeFacts["definition"];
  readonly settings: NodeFacts["settings"];
  readonly metrics: NodeReport;
  readonly today: NodeReport;
  private readonly facts: LazyDesignFacts;
  private readonly node: ResolvedNode;
  private cachedVisits: readonly VisitFacts[] | null = null;
  private cachedCallers: readonly CallFacts[] | null = null;
  private cachedCallees: readonly CallFacts[] | null = null;

  constructor(facts: LazyDesignFacts, node: ResolvedNode, metrics: NodeReport, today: NodeReport) {
    this.facts = facts;
    this.node = node;
    this.id = node.node.id;
    this.name = recordName(node.node);
    this.kind = node.kind.id;
    this.role = node.kind.role;
    this.definition = node.node;
    this.settings = node.settings;
    this.metrics = metrics;
    this.today = today;
  }

  isSet(setting: string): boolean {
    return hasOwnSetting(this.definition, setting);
  }

  settingsForCount(count: number): Settings {
    return instanceCountSettings(this.definition, this.node.kind, count);
  }

  get isScalable(): boolean {
    return this.node.serving !== null && explainFixedInstances(this.node) === null && !this.isHotShard;
  }

  get electsLeader(): boolean {
    return electsLeader(this.node);
  }

  get replicationMode(): NodeFacts["replicationMode"] {
    return replicationModeAt(this.node);
  }

  get needsEveryInstance(): boolean {
    return this.node.kind.reliability(Object.assign({}, this.node.rawSettings, { instances: 2 })).unitsNeeded > 1;
  }

  get primary(): NodeFacts {
    return this.facts.part(primaryOf(this.facts.resolved, this.node).node.id);
  }

  get isHotShard(): boolean {
    return this.facts.analysis.loadIndependent.hotShards.has(this.node.index);
  }

  get isLabel(): boolean {
    return this.node.isLabel === true;
  }

  get withEquals(): NodeFacts["withEquals"] {
    return equalsSubject(this.facts.resolved.design, this.id);
  }

  withEqualsUnder(utilizations: ReadonlyMap<string, number>): NodeFacts["withEquals"] {
    return subjectUnder(this.facts.resolved.design, this.id, utilizations);
  }

  get cacheSet(): NodeFacts["cacheSet"] {
    const set = this.facts.resolved.sets.get(this.id);
    const ids = set?.sort === "caches" ? set.members : [this.id];
    return { ...subjectOfAll(this.facts.resolved.design, ids), members: ids.map((id) => this.facts.part(id)) };
  }

  get shardFraction(): number {
    const set = this.facts.resolved.sets.get(this.id);
    if (set?.sort !== "shards" || this.role !== "store") return 1;
    const total = sumBy(set.members, (id) => this.facts.part(id).metrics.demandPerSecond);
    return this.metrics.demandPerSecond / total || 1 / set.members.length;
  }

  get saturationLoad(): number {
    return this.facts.analysis.loadIndependent.saturationLoad[this.node.index] ?? Number.POSITIVE_INFINITY;
  }

  get isFlushed(): boolean {
    return this.facts.analysis.compiled.state.flushedCaches?.has(this.id) === true;
  }

  get fixedInstances(): string | undefined {
    return this.isHotShard
      ? hotShardAdvice
      : (explainUnitScaling(this.node) ?? explainShardedScaling(this.node) ?? this.node.kind.fixedInstances);
  }

  get quotaRemedy(): NodeFacts["quotaRemedy"] {
    return this.isHotShard ? null : quotaRemedyOf(this.node, this);
  }

  get store(): NodeFacts["store"] {
    return this.facts.stores.get(this.id) ?? null;
  }

  get scattered(): NodeFacts["scattered"] {
    return this.facts.sharding.find(({ node }) => node === this.id)?.scattered ?? null;
  }

  get staleness(): NodeFacts["staleness"] {
    return this.facts.freshness.find(({ node }) => node === this.id)?.staleness ?? { type: "not-checked" };
  }

  get growth(): NodeFacts["growth"] {
    return this.facts.growth.get(this.id) ?? null;
  }

  get visits(): readonly VisitFacts[] {
    this.cachedVisits ??= visitsOf(this.facts, this.node.index);
    return this.cachedVisits;
  }

  get outageErrorRates(): NodeFacts["outageErrorRates"] {
    const { singlePoints } = this.facts.analysis.loadIndependent.outages.details();
    return singlePoints.find(({ node }) => node === this.id)?.errorRates ?? new Map<string, number>();
  }

  get readsPerSecond(): number {
    return sumBy(this.visits, ({ perSecond, writesPerSecond }) => perSecond - writesPerSecond);
  }

  get writesPerSecond(): number {
    return sumBy(this.visits, ({ writesPerSecond }) => writesPerSecond);
  }

  get callers(): readonly CallFacts[] {
    this.cachedCallers ??= this.callsOf(this.facts.resolved.incoming);
    return this.cachedCallers;
  }

  get callees(): readonly CallFacts[] {
    this.cachedCallees ??= this.callsOf(this.facts.resolved.outgoing);
    return this.cachedCallees;
  }

  calleesFor(journeyId: string): readonly CallFacts[] {
    return edgesForJourney(outgoingEdges(this.facts.resolved, this.node), journeyId)
      .filter((edge) => meanCalls(edge, journeyId) > 0)
      .map((edge) => callFacts(this.facts, edge));
  }

  private callsOf(edges: readonly (readonly ResolvedEdge[])[]): readonly CallFacts[] {
    return (edges[this.node.index] ?? []).map((edge) => this.facts.call(edge));
  }

  get groups(): NodeFacts["groups"] {
    const containers = containersOf(this.facts.resolved.design.nodes, this.definition);
    return containers.map(({ id, name, kind }) => ({
      id,
      name: name ?? id,
      kind,
      availability: this.facts.availabilities.get(id) ?? 1,
    }));
  }
}

function hasOwnSetting({ settings }: { readonly settings?: object }, setting: string): boolean {
  return settings !== undefined && Object.hasOwn(settings, setting);
}

function growthFacts({ design }: ResolvedDesign, { data, cost }: AnalysisReport): LazyDesignFacts["growth"] {
  const { horizonDays, stores, limits } = data.growth;
  const limitByResource = keyBy(limits, (limit) => `${limit.resource} ${limit.node}`);
  const prices = new Map(
    cost.lines.filter(({ resource }) => resource?.endsWith("-storage") === true).map(({ id, price }) => [id, price]),
  );
  return new Map(
    stores.map((store) => {
      const { node, entities = [] } = store;
      const largest = design.entities.get(maxBy(entities, ({ bytesPerDay }) => bytesPerDay)?.id ?? "");
      return [
        node,
        {
          horizonDays,
          ...store,
          largestEntity: largest === undefined ? null : recordName(largest),
          disk: limitByResource.get(`disk ${node}`) ?? null,
          memory: limitByResource.get(`memory ${node}`) ?? null,
          gigabytePrice: prices.get(node) ?? null,
        },
      ];
    }),
  );
}

function callFacts(facts: LazyDesignFacts, edge: ResolvedEdge): CallFacts {
  const { id } = edge.edge;
  const metrics = facts.edgeReports.get(id);
  return {
    id,
    ...edge,
    from: facts.part(edge.source.node.id),
    to: facts.part(edge.target.node.id),
    mode: metrics?.mode ?? edge.mode,
    callerWaits: callerWaits({ ...edge, mode: metrics?.mode ?? edge.mode }),
    definition: edge.edge,
    cacheId: edge.cache?.node.id ?? null,
    isInLineLookup: edge.isInLine === true,
    followsRoutes: edge.callIndex !== undefined || followsRoutes(edge),
    isSet: (setting) => hasOwnSetting(edge.edge, setting),
    hasCircuitBreaker: edge.circuitBreaker !== null,
    retriesWrites: () => retriesWrites(facts, edge),
    fractionSlowerThan: (ms) => slowAttemptFraction(facts, edge, ms),
    callsPerSecond: metrics?.demandPerSecond ?? 0,
    connections: metrics?.connections ?? null,
    replica: facts.replicas.get(id) ?? null,
  };
}

function retriesWrites({ analysis }: LazyDesignFacts, { index, retries }: ResolvedEdge): boolean {
  const { callsOfEdge, model } = analysis.compiled;
  return retries > 0 && !callsOfEdge[index]?.some((call) => model.calls[call]?.proxy?.retryOn === "connect");
}

function slowAttemptFraction({ analysis, load }: LazyDesignFacts, edge: ResolvedEdge, ms: number): number {
  const { solution } = solutionAt(analysis, load);
  const { callsOfEdge, model } = analysis.compiled;
  let [slow, total] = [0, 0];
  for (const call of callsOfEdge[edge.index] ?? []) {
    const { routine = -1, networkMs = 0 } = model.calls[call] ?? {};
    const distribution = solution.routines[routine]?.distribution ?? null;
    const attempts = solution.calls[call]?.attemptsPerSecond ?? 0;
    total += attempts;
    if (distribution !== null) slow += attempts * tailProbability(distribution, Math.max(0, ms - networkMs));
  }
  return ratioOrZero(slow, total);
}

interface VisitsPerRequest {
  readonly all: number;
  readonly writes: number;
  /** Like `all`, but a batched visit counts once per record. */
  readonly records: number;
  readonly recordsWritten: number;
}

/**
 * Caches visits per request by node and journey. They're computed without capacity limits, so they don't depend on
 * load.
 */
const visitsPerRequest = memoize((analysis: PreparedAnalysis): readonly ReadonlyMap<number, VisitsPerRequest>[] => {
  const { compiled, prepared, loadIndependent } = analysis;
  const visits = compiled.resolved.nodes.map(() => new Map<number, VisitsPerRequest>());
  compiled.model.routines.forEach((routine, index) => {
    const rate = loadIndependent.ratePerSecond[routine.journey] ?? 0;
    const nodeVisits = visits[routine.node];
    const perRequest = (prepared.unthrottled.visits[index] ?? 0) / rate;
    if (compiled.unreachable.has(index) || routine.edge !== null || nodeVisits === undefined || !(perRequest > 0))
      return;
    const { all = 0, writes = 0, records = 0, recordsWritten = 0 } = nodeVisits.get(routine.journey) ?? {};
    const written = routine.operation === "write" ? perRequest : 0;
    nodeVisits.set(routine.journey, {
      all: all + perRequest,
      writes: writes + written,
      records: records + perRequest * (routine.records ?? 1),
      recordsWritten: recordsWritten + written * (routine.records ?? 1),
    });
  });

  return visits;
});

function visitsOf(facts: LazyDesignFacts, node: number): readonly VisitFacts[] {
  return [...(visitsPerRequest(facts.analysis)[node] ?? [])].flatMap(([index, visits]) => {
    const journey = facts.journeys[index];
    if (journey === undefined) return [];
    const rate = journey.offeredPerSecond;
    const writes = { writesPerSecond: visits.writes * rate, recordsWrittenPerSecond: visits.recordsWritten * rate };
    return [{ journey, perSecond: visits.all * rate, ...writes, share: Math.min(1, visits.records) }];
  });
}
