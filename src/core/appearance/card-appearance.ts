import { withoutReplacedStandbys } from "#src/core/compile/resolve/replica-topology.ts";
import { formatHitRate, formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import { type LoadState, loadStateOf } from "#src/core/metrics/text/utilization-text.ts";
import type { NodeCanvasMetrics } from "#src/core/results/loads-report.ts";
import { formatPercent, formatRate, formatUtilization } from "#src/core/util/format.ts";
import { secondsPerDay } from "#src/core/util/time-units.ts";
import type { DesignFacts, ReportFacts } from "./card-facts.ts";
import { hasMetricText, type NodeDetailLevel } from "./card-layout.ts";
import { chosenMachineOf, countBadge, machineCount, nodeCaption } from "./node-appearance.ts";
import { unnamedProductOf } from "./products-of.ts";
import { type Bar, hasHotShard, shardBars, utilizationBar } from "./shard-bars.ts";
import { type CardCategory, cardCategoryOf } from "./tile-shapes.ts";

/** A number with its label, such as "63%" and "util". */
export interface CardMetric {
  readonly prefix?: string;
  readonly value: string;
  readonly label: string;
  /** For screen readers, if `label` might be truncated. */
  readonly fullLabel?: string;
  readonly state?: LoadState;
}

/** The contents of a card, shared by the canvas, exports, reports, and thumbnails. Absent fields are null. */
export interface CardAppearance {
  readonly name: string;
  /** The product, unless the name already has it. Only its logo is drawn. */
  readonly product?: string | undefined;
  readonly caption: string;
  readonly category: CardCategory;
  readonly machineCount: number;
  /** Replaces the caption if that has no space. */
  readonly countBadge: string;
  readonly state: LoadState | "down";
  readonly isBottleneck: boolean;
  /** Set for a collapsed group if only some of its components are down. */
  readonly isDegraded?: boolean;
  /** Its role in a what-if answer, which replaces any other tag. */
  readonly mark?: TagAppearance & { readonly role: string };
  readonly throughput: CardMetric | null;
  /** Utilization, or a metric that says more about this component, such as its SLA or error rate. */
  readonly status: CardMetric | null;
  readonly bar: Bar | null;
  /** A provider's utilization. It appears only on a card without text, where it can't be mistaken for the SLA. */
  readonly providerBar?: Bar | null;
  /** If set, the full card shows these and `status` instead of `throughput` and `bar`. */
  readonly shardBars: readonly Bar[] | null;
}

export interface CardInputs {
  readonly facts: DesignFacts;
  readonly metrics?: NodeCanvasMetrics | undefined;
  readonly reportFacts?: ReportFacts | undefined;
  readonly isBottleneck?: boolean;
  /** The name of the component in `metrics.blockedBy`. */
  readonly blockerName?: string | undefined;
}

const blockedValue = "Blocked";
/** The space beside `blockedValue` on a full card. */
const blockerWidth = 120;

export const noMetrics = { throughput: null, status: null, bar: null, providerBar: null, shardBars: null } as const;

export function barAt({ bar, providerBar = null }: CardAppearance, level: NodeDetailLevel): Bar | null {
  return hasMetricText(level) ? bar : (bar ?? providerBar);
}

/** Returns a card without metrics. It has a caption only if the design names its machine or sets several. */
export function sketchAppearance(node: DesignNode, kind: ComponentKind): CardAppearance {
  const count = machineCount(node, kind);
  return {
    name: recordName(node),
    product: unnamedProductOf(node, kind),
    caption: count > 1 || chosenMachineOf(node, kind) ? nodeCaption(node, kind) : "",
    category: cardCategoryOf(kind.category),
    machineCount: count,
    countBadge: countBadge(node, kind),
    state: "ok",
    isBottleneck: false,
    ...noMetrics,
  };
}

export function cardAppearance(node: DesignNode, kind: ComponentKind, inputs: CardInputs): CardAppearance {
  const { facts, metrics, reportFacts, isBottleneck = false } = inputs;
  const sized = withoutReplacedStandbys(node, facts.drawnReaders);
  const card: CardAppearance = {
    name: recordName(node),
    product: unnamedProductOf(node, kind),
    caption: cardCaption(sized, kind, inputs),
    category: cardCategoryOf(kind.category),
    machineCount: machineCount(sized, kind, metrics?.instances),
    countBadge: countBadge(node, kind, metrics?.instances),
    state: "ok",
    isBottleneck,
    ...noMetrics,
  };
  if (metrics === undefined) return card;
  if (metrics.availability === 0) return downAppearance(card);
  // Utilization counts the requests that an overloaded caller holds back, so the rate does too.
  const throughput = throughputMetric(metrics.demandPerSecond, facts.rateNoun);
  if (kind.role === "source")
    return { ...card, throughput, status: { value: "", label: formatUnits(facts.journeyCount, "journey") } };
  const state = metrics.capacityPerSecond === null ? "ok" : loadStateOf(metrics);
  if (metrics.blockedBy !== undefined) {
    const fullLabel = `by ${inputs.blockerName ?? "a dependency"}`;
    const label = truncateToWidth(fullLabel, { size: 13 }, blockerWidth);
    return {
      ...card,
      state: "near",
      status: { value: blockedValue, label, fullLabel, state: "near" },
      bar: utilizationBar(1, "near"),
    };
  }
  // A provider's capacity is unknown, so its utilization matters only if it limits the design.
  if (kind.role === "external" && state === "ok" && !isBottleneck) {
    const providerBar = metrics.capacityPerSecond === null ? null : utilizationBar(metrics.demandUtilization, state);
    return { ...card, throughput, status: slaMetric(node, kind), providerBar };
  }
  if (metrics.capacityPerSecond === null) return { ...card, throughput, status: { value: "", label: "no limit" } };
  const loaded = withUtilization({ ...card, throughput }, metrics.demandUtilization, state);
  const shards = reportFacts?.shards;
  if (shards === undefined || loaded.status === null || !/^[\d,]+ shards/.test(card.caption)) return loaded;
  const prefix = hasHotShard(shards) ? "Hot:" : "Max";
  return { ...loaded, status: { ...loaded.status, prefix }, shardBars: shardBars(shards) };
}

export function withUtilization(card: CardAppearance, utilization: number, state: LoadState): CardAppearance {
  // Smaller values would take too much space.
  const value = utilization > 0 && utilization < 0.001 ? "<0.1%" : formatUtilization(utilization);
  const status = { value, label: "util", state };
  return { ...card, state, status, bar: utilizationBar(utilization, state), shardBars: null };
}

export function downAppearance(card: CardAppearance): CardAppearance {
  return { ...card, ...noMetrics, state: "down", isBottleneck: false };
}

/** A slow rate uses a longer period, such as "36 req/h". */
export function throughputMetric(ratePerSecond: number, noun: DesignFacts["rateNoun"]): CardMetric {
  if (ratePerSecond > 0 && ratePerSecond * secondsPerDay < 1) return { value: "<1", label: `${noun}/day` };
  const [value = "", period = "s"] = formatRate(ratePerSecond).split("/");
  return { value, label: `${noun}/${period}` };
}

function slaMetric({ settings }: DesignNode, kind: ComponentKind): CardMetric {
  const { mtbfHours, mttrMinutes } = kind.reliability(settings);
  return { value: formatPercent(mtbfHours / (mtbfHours + mttrMinutes / 60)), label: "SLA" };
}

function cardCaption(node: DesignNode, kind: ComponentKind, { facts, metrics, reportFacts }: CardInputs): string {
  const caption = nodeCaption(node, kind, metrics?.instances);
  if (reportFacts?.hitRatio !== undefined && kind.resolve(node.settings)["hitRatio"] === null)
    return withHitRate(caption, reportFacts.hitRatio);
  if (caption !== "1 primary") return caption;
  if (facts.replicationRole === null) return "1 primary, no replica";
  return `1 ${facts.replicationRole}`;
}

/** Sets the hit rate in a caption. A type's name gives way to it, but a count stays. */
export function withHitRate(caption: string, hitRatio: number): string {
  const others = caption.split(", ").filter((clause) => !clause.endsWith("hit rate") && /\d|^auto$/.test(clause));
  return joinClauses(...others, formatHitRate(hitRatio));
}

export type CardTag = "Bottleneck" | "Overloaded" | "Degraded" | "Down" | "Changed";

export function tagOf({ state, isBottleneck, isDegraded }: CardAppearance): CardTag | null {
  if (state === "down") return "Down";
  if (state === "over") return "Overloaded";
  return isDegraded === true ? "Degraded" : isBottleneck ? "Bottleneck" : null;
}

export interface TagAppearance {
  readonly icon: CardTag;
  readonly text: string;
  readonly state: LoadState;
}

/** A longer utilization would make the tag much wider than its card. */
const shortPercentage = /^[\d.]{1,4}%$/;

/** Returns a card's status tag. If the card is too small for metrics, the tag also reports the problems that they show. */
export function tagAppearance(card: CardAppearance, level: NodeDetailLevel): TagAppearance | null {
  if (card.mark !== undefined) return card.mark;
  const tag = tagOf(card);
  const problem = hasMetricText(level) || (tag !== null && tag !== "Bottleneck") ? null : problemTag(card);
  if (problem !== null || tag === null) return problem;
  const value = card.status?.value ?? "";
  const hasValue = level === "small" && tag !== "Degraded" && card.bar !== null && shortPercentage.test(value);
  const state = tag !== "Bottleneck" ? "over" : card.state === "near" ? "near" : "ok";
  return { icon: tag, text: hasValue ? `${tag} ${value}` : tag, state };
}

function problemTag({ status, bar }: CardAppearance): TagAppearance | null {
  const icon = "Degraded";
  if (status?.value === blockedValue) return { icon, text: blockedValue, state: "near" };
  // A status with a state but no bar is an error rate or a count of failed instances.
  if (status?.state !== undefined && bar === null) return { icon, text: formatCardMetric(status), state: status.state };
  return null;
}

/** Returns the one metric of a compact card. Without a bar, that's the throughput unless something is wrong. */
export function compactMetricOf({ throughput, status, bar }: CardAppearance): CardMetric | null {
  if (status === null || (bar === null && status.state !== "over" && throughput !== null)) return throughput;
  return shortMetric(status);
}

/** Drops the text that fits only in a full card's own row. */
export function shortMetric(metric: CardMetric): CardMetric {
  return { ...metric, prefix: "", ...(metric.value === blockedValue && { label: "" }) };
}

export function formatCardMetric({ prefix = "", value, label }: CardMetric): string {
  return `${prefix} ${value} ${label}`.trim();
}
