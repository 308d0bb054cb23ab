import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import type { Design, Priority } from "#src/core/design/document.ts";
import { journeyLabel, nodeNames } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { GrowthLimitReport } from "#src/core/results/data-store-report.ts";
import { findRow as findJourneyOrRow } from "#src/core/results/journey-rows.ts";
import { capitalize } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";
import { limitsOf } from "../headline-metrics.ts";
import { autoscalingMetrics } from "./autoscaling-metrics.ts";
import { backlogMetrics } from "./backlog-metrics.ts";
import { cacheMetrics } from "./cache-metrics.ts";
import { circuitBreakerMetrics } from "./circuit-breaker-metrics.ts";
import { closedJourneyMetrics } from "./closed-journey-metrics.ts";
import {
  comparedJourneyMetrics,
  comparedNodeMetrics,
  findComparedJourney,
  findComparedNode,
} from "./compared-metrics.ts";
import { componentCost, componentCostMetric, costMetrics, edgeCostMetric, journeyCostMetrics } from "./cost-metrics.ts";
import { dataStoreMetrics } from "./data-store-metrics.ts";
import { designMetrics, saturationLoadMetric } from "./design-metrics.ts";
import { edgeMetrics } from "./edge-metrics.ts";
import { edgeResourceMetrics, edgeResourceUsage } from "./edge-resource-metrics.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { growthLimitMetrics, growthMetrics, volumeMetrics } from "./growth-metrics.ts";
import { imbalanceMetrics } from "./imbalance-metrics.ts";
import { journeyMetrics } from "./journey-metrics.ts";
import {
  byDefinition,
  type DynamicText,
  defaultDigits,
  formatMetric,
  type MetricDefinition,
  type MetricDefinitions,
  metricTitle,
} from "./metric-definition.ts";
import {
  type ById,
  bottleneckSubject,
  edgeSubject,
  journeySubject,
  nodeSubject,
  type Subject,
} from "./metric-subjects.ts";
import { nodeMetrics, workloadMetrics } from "./node-metrics.ts";
import { cutSetMetrics, designOutageMetrics, outageMetrics } from "./outage-metrics.ts";
import { hopMetrics, latencyTargetMetric } from "./path-metrics.ts";
import { peakBacklogMetrics } from "./peak-backlog-metrics.ts";
import { priorityMetrics, quotaMetrics } from "./priority-and-quota-metrics.ts";
import { rateLimitMetrics } from "./rate-limit-metrics.ts";
import { recoveryMetrics } from "./recovery-metrics.ts";
import { replicaMetrics, staleReadMetric } from "./replication-metrics.ts";
import { retryMetrics } from "./retry-metrics.ts";
import { shardMetrics } from "./shard-metrics.ts";
import { shardingMetrics } from "./sharding-metrics.ts";
import { stalenessMetrics } from "./staleness-metrics.ts";

/** Metrics that read the same row of a report. `Key` identifies the row. */
interface Family<Row, Key, Name extends string> {
  readonly metrics: MetricDefinitions<Row, Name> | ((key: Key) => MetricDefinitions<Row, Name>);
  readonly subjectOf: (context: ExplanationContext, key: Key) => Subject | null;
  readonly findRow: (report: AnalysisReport, key: Key) => Row | null | undefined;
  /** Tells apart the rows of one subject, such as "high priority". */
  readonly rowName: ((design: Design, key: Key, row: Row) => string) | undefined;
}

function family<Row, Key, Name extends string>(
  metrics: Family<Row, Key, Name>["metrics"],
  subjectOf: Family<Row, Key, Name>["subjectOf"],
  findRow: Family<NoInfer<Row>, Key, Name>["findRow"],
  rowName?: Family<Row, Key, Name>["rowName"],
): Family<Row, Key, Name> {
  return { metrics, subjectOf, findRow, rowName };
}

interface ByOptionalId {
  /** Null for the whole design. */
  readonly id: string | null;
}

const wholeDesign = (): Subject => ({});
const nodeOrDesign = (context: ExplanationContext, { id }: ByOptionalId) =>
  id === null ? {} : nodeSubject(context, { id });
const journeyOrAll = ({ design }: ExplanationContext, { id }: ByOptionalId): Subject => ({
  name: id === null ? "All journeys" : journeyLabel(design, id),
});

const findNode = ({ nodes }: AnalysisReport, { id }: ById) => itemById(nodes, id);
const findEdge = ({ edges }: AnalysisReport, { id }: ById) => itemById(edges, id);
const findJourney = ({ journeys }: AnalysisReport, { id }: ById) => findJourneyOrRow(journeys, id);
const findOutages = ({ outages, journeys }: AnalysisReport, { id }: ByOptionalId) =>
  id === null ? outages : findJourneyOrRow<JourneyReport>(journeys, id);
const byNode = <Row extends { readonly node: string }>(rows: readonly Row[] | undefined, id: string) =>
  rows?.find(({ node }) => node === id);

/** Adds the accuracy of the model that computed a row, if the row has none of its own. */
const withExactness = <Row>(row: Row | undefined, owner?: { readonly exactness: Accuracy }) =>
  row && { ...row, exactness: owner?.exactness };

const edgeResource = (name: "connections" | "link") =>
  family(edgeResourceMetrics, edgeSubject, (report, key) => {
    const edge = findEdge(report, key);
    return edge && edgeResourceUsage(edge, name);
  });

const families = {
  design: family(designMetrics, bottleneckSubject, (report) => report),
  cost: family(costMetrics, wholeDesign, ({ cost }) => cost),
  volume: family(volumeMetrics, wholeDesign, ({ data }) => data.volume),
  retries: family(retryMetrics, nodeOrDesign, (report, { id }) => (id === null ? report : itemById(report.nodes, id))),
  recovery: family(recoveryMetrics, nodeOrDesign, ({ data }, { id }) =>
    data.recovery.find(({ region }) => region === id),
  ),
  outages: family(
    ({ id }: ByOptionalId): MetricDefinitions<AnalysisReport["outages"], keyof typeof designOutageMetrics> =>
      id === null ? designOutageMetrics : { ...designOutageMetrics, ...outageMetrics },
    journeyOrAll,
    (report, key) => {
      const outages = findOutages(report, key);
      return outages && { ...report.outages, ...outages };
    },
  ),
  "cut-set": family(
    cutSetMetrics,
    journeyOrAll,
    (report, key: ByOptionalId & { cutSet: number }) => findOutages(report, key)?.cutSets[key.cutSet],
    (design, _key, { nodes }) => `${nodeNames(design, nodes).join(" and ")} down`,
  ),

  node: family(nodeMetrics, nodeSubject, findNode),
  work: family(workloadMetrics, nodeSubject, findNode),
  "compared-node": family(comparedNodeMetrics, nodeSubject, findComparedNode),
  "compared-journey": family(comparedJourneyMetrics, journeySubject, findComparedJourney),
  "component-cost": family({ monthlyCost: componentCostMetric }, nodeSubject, (report, { id }) => ({
    id,
    monthlyCost: componentCost(report, id),
  })),
  "breaking-load": family({ load: saturationLoadMetric }, nodeSubject, (report, { id }) =>
    byNode([...limitsOf(report).breakingLoads, ...report.breakingLoads], id),
  ),
  imbalance: family(imbalanceMetrics, nodeSubject, (report, key) => findNode(report, key)?.imbalance),
  "rate-limit": family(rateLimitMetrics, nodeSubject, (report, key) => findNode(report, key)?.rateLimit),
  backlog: family(backlogMetrics, nodeSubject, (report, key) => findNode(report, key)?.backlog),
  "peak-backlog": family(peakBacklogMetrics, nodeSubject, (report, key) => findNode(report, key)?.peakBacklog),
  cache: family(cacheMetrics, nodeSubject, (report, key) => findNode(report, key)?.cache),
  autoscaling: family(autoscalingMetrics, nodeSubject, ({ data }, { id }) => byNode(data.autoscaling, id)),
  store: family(dataStoreMetrics, nodeSubject, ({ data }, { id }) => byNode(data.stores, id)),
  sharding: family(shardingMetrics, nodeSubject, ({ data }, { id }) => byNode(data.sharding, id)),
  growth: family(growthMetrics, nodeSubject, ({ data }, { id }) => byNode(data.growth.stores, id)),
  limit: family(growthLimitMetrics, nodeSubject, ({ data }, key: ById & Pick<GrowthLimitReport, "resource">) =>
    data.growth.limits.find(({ node, resource }) => node === key.id && resource === key.resource),
  ),
  shard: family(shardMetrics, nodeSubject, ({ data }, key: ById & { index: number }) =>
    data.sharding.flatMap(({ perShard }) => perShard).find(({ node, index }) => node === key.id && index === key.index),
  ),
  priority: family(
    priorityMetrics,
    nodeSubject,
    (report, key: ById & { priority: Priority }) => {
      const node = findNode(report, key);
      return withExactness(
        node?.priorities?.find(({ priority }) => priority === key.priority),
        node,
      );
    },
    (_design, { priority }) => `${priority} priority`,
  ),
  quota: family(
    quotaMetrics,
    nodeSubject,
    (report, key: ById & { journey: string }) =>
      findNode(report, key)?.quotas?.find(({ journey }) => journey === key.journey),
    (design, { journey }) => journeyLabel(design, journey),
  ),

  journey: family(journeyMetrics, journeySubject, findJourney),
  "journey-cost": family(journeyCostMetrics, journeySubject, findJourney),
  closed: family(closedJourneyMetrics, journeySubject, (report, key) => findJourney(report, key)?.closed),
  target: family({ actualMs: latencyTargetMetric }, journeySubject, (report, key: ById & { target: number }) => {
    const journey = findJourney(report, key);
    return withExactness(journey?.targets[key.target], journey);
  }),
  hop: family(
    hopMetrics,
    (context, key: { journey: string; node: string }) => nodeSubject(context, { id: key.node }),
    ({ journeys }, { journey, node }) => byNode(itemById(journeys, journey)?.breakdown, node),
    (design, { journey }) => journeyLabel(design, journey),
  ),
  /** `id` is a store or cache. If `entity` is null, the metric covers all of its writes. */
  staleness: family(stalenessMetrics, nodeSubject, ({ data }, { id, entity }: ById & { entity: string | null }) => {
    const stores = entity === null ? data.freshness : itemById(data.entities ?? [], entity)?.holders;
    return stores?.find(({ node }) => node === id)?.staleness;
  }),

  edge: family(edgeMetrics, edgeSubject, findEdge),
  "edge-cost": family({ monthlyCost: edgeCostMetric }, edgeSubject, findEdge),
  connections: edgeResource("connections"),
  link: edgeResource("link"),
  "circuit-breaker": family(circuitBreakerMetrics, edgeSubject, (report, key) => findEdge(report, key)?.circuitBreaker),
  /** `id` is a replication edge. */
  copy: family(replicaMetrics, edgeSubject, ({ data }, { id }) => data.replicas.find(({ edge }) => edge === id)),
  /** `id` is a replication edge or a node that uses quorums. */
  "stale-read": family(
    ({ afterMs }: ById & { afterMs: number }) => ({ probability: staleReadMetric(afterMs) }),
    (context, key) => edgeSubject(context, key) ?? nodeSubject(context, key),
    ({ data }, { id }) => data.replicas.find(({ edge }) => edge === id) ?? byNode(data.quorums, id),
  ),
};

type Families = typeof families;

/** Identifies one number of a report: its family, its row, and its definition's name. */
export type MetricReference = {
  readonly [Of in keyof Families]: Families[Of] extends Family<infer _Row, infer Key, infer Name>
    ? Readonly<{ of: Of; figure: Name } & Key>
    : never;
}[keyof Families];

export type MetricNameOf<Of extends keyof Families> = Extract<MetricReference, { readonly of: Of }>["figure"];

type AnyRow = { readonly exactness?: Accuracy };

// The cast is safe because a family receives only its own references and rows.
const familyOf = ({ of }: MetricReference) => families[of] as unknown as Family<AnyRow, MetricReference, string>;

export function definitionOf(reference: MetricReference): MetricDefinition<AnyRow> {
  const { metrics } = familyOf(reference);
  return required(
    (typeof metrics === "function" ? metrics(reference) : metrics)[reference.figure],
    "metric definition",
  );
}

/** Explains how a metric was computed. Returns null if the design or the report no longer has it. */
export function explainMetric(
  { design: stored, report, catalog }: ExplanationContext,
  reference: MetricReference,
): Explanation | null {
  const design = withGuessedMachines(sizedFor(stored, report.sizingLoad ?? 1), catalog);
  const context = { design, report, catalog };
  const { findRow, subjectOf, rowName } = familyOf(reference);
  const row = findRow(report, reference);
  const subject = subjectOf(context, reference);
  if (!row || subject === null) return null;

  const metric = definitionOf(reference);
  const resolve = (text: DynamicText<AnyRow>): string => (typeof text === "string" ? text : text(row, context));
  const title = metricTitle(metric, row);
  const name = rowName === undefined ? subject.name : `${subject.name}, ${rowName(design, reference, row)}`;
  const exactness = typeof metric.exactness === "function" ? metric.exactness(row, report) : metric.exactness;
  return {
    title: name === undefined ? capitalize(title) : `${name}: ${title}`,
    value: formatMetric({ ...metric, digits: defaultDigits }, row, report),
    formula: resolve(metric.formula),
    substituted: metric.substituted && resolve(metric.substituted),
    breakdown: metric.breakdown?.(row, context) ?? [],
    assumptions: [...(metric.assumptions?.(row, context) ?? []), ...(subject.assumptions ?? [])],
    advancedDefaults: subject.advancedDefaults ?? [],
    exactness: exactness ?? row.exactness ?? byDefinition,
  };
}
