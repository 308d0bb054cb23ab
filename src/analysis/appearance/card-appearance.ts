import { withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import { type LoadState, loadStateOf } from "#src/analysis/metrics/text/utilization-text.ts";
import {
  formatHitRate,
  formatShards,
  formatUnits,
  hitRateLabel,
  joinClauses,
  onePrimary,
  startsWithShards,
} from "#src/core/component-api/captions.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { truncateToWidth } from "#src/core/design/geometry/wrap-text.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Color } from "#src/core/design/style/style.ts";
import type { NodeCanvasMetrics } from "#src/core/results/loads-report.ts";
import { formatRate, formatUtilization } from "#src/core/util/format.ts";
import { secondsPerDay } from "#src/core/util/time-units.ts";
import type { DesignFacts, ReportFacts } from "./card-facts.ts";
import { machineCount, nodeCaption, setSizeOf, zoneSpread } from "./node-appearance.ts";
import { categoryColors, type DiagramPalette, swatchOf } from "./palette.ts";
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
  readonly isUtilization?: boolean;
  /** Set if the value is that of a hot shard. */
  readonly isHot?: boolean;
}

/** The contents of a card, shared by the canvas, exports, reports, and thumbnails. Absent fields are null. */
export interface CardAppearance {
  readonly name: string;
  /** The product, unless the name already has it. Only its logo is drawn. */
  readonly product?: string | undefined;
  /** The size and main settings, for screen readers and tooltips. */
  readonly caption: string;
  /** The line below the name: a client's rate, or the caption without what goes without saying. */
  readonly subtitle: string;
  /** Such as "3 zones". Empty unless the model spreads the component's machines. */
  readonly zones?: string;
  /** The entities that a store holds, from `dataLineOf`. */
  readonly data?: string;
  readonly category: CardCategory;
  /** The user's color, which replaces the category's on the card, but not on its tile. */
  readonly color?: Color | undefined;
  /** Set if the card was resized. */
  readonly width?: number | undefined;
  readonly machineCount: number;
  readonly state: LoadState | "down";
  readonly isBottleneck: boolean;
  /** A client has no bar or numbers below its subtitle. */
  readonly isSource?: boolean;
  /** Set for a database that only names its shards. It has no utilization. */
  readonly isLabel?: boolean;
  /** Set if it only waits for an overloaded dependency. */
  readonly isBlocked?: boolean;
  /** For a collapsed group, the component that's down, failing, or else the busiest. Empty without metrics. */
  readonly worstName?: string;
  /** Set for a collapsed group if only some of its components are down. */
  readonly isDegraded?: boolean;
  /** Its role in a what-if answer, which replaces any other tag. */
  readonly mark?: TagAppearance & { readonly role: string };
  readonly throughput: CardMetric | null;
  /** Utilization, or a metric that says more about this component, such as its error rate. */
  readonly status: CardMetric | null;
  readonly bar: Bar | null;
  /** If set, the bar is split into these. */
  readonly shardBars: readonly Bar[] | null;
}

interface CardInputs {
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

export const noMetrics = { throughput: null, status: null, bar: null, shardBars: null, isBlocked: false } as const;

/** Returns a card without metrics. It has a caption only if the design names its machine or sets several. */
export function sketchAppearance(node: DesignNode, kind: ComponentKind): CardAppearance {
  const size = setSizeOf(node, kind);
  const caption = size.isNotable ? size.caption : "";
  return { ...plainAppearance(node, kind), caption, subtitle: caption, machineCount: size.machineCount };
}

function plainAppearance(
  node: DesignNode,
  kind: ComponentKind,
): Omit<CardAppearance, "caption" | "subtitle" | "machineCount"> {
  return {
    name: recordName(node),
    product: unnamedProductOf(node, kind),
    category: cardCategoryOf(kind.category),
    color: node.highlight,
    width: node.size?.width,
    state: "ok",
    isBottleneck: false,
    ...noMetrics,
  };
}

export function cardAppearance(node: DesignNode, kind: ComponentKind, inputs: CardInputs): CardAppearance {
  const { facts, metrics, reportFacts, isBottleneck = false } = inputs;
  if (facts.labeledShards !== undefined) return labelAppearance(node, kind, facts.labeledShards, metrics);
  const modeled = facts.inherited ? { ...node, settings: { ...node.settings, ...facts.inherited } } : node;
  const sized = withoutReplacedStandbys(modeled, facts.drawnReaders);
  const caption = cardCaption(sized, kind, inputs);
  const count = machineCount(sized, kind, facts.replicaInstances ?? metrics?.instances);
  const zoneCount = zoneSpread(sized, kind, facts.zoneCount, count);
  const card: CardAppearance = {
    ...plainAppearance(node, kind),
    caption,
    subtitle: count > 1 || kind.id === "undecided" ? caption : withoutDefaults(caption),
    zones: zoneCount > 1 ? formatUnits(zoneCount, "zone") : "",
    isSource: kind.role === "source",
    machineCount: count,
    isBottleneck,
  };
  if (metrics === undefined) return card;
  if (metrics.availability === 0) return downAppearance(card);
  const throughput = throughputMetric(metrics.demandPerSecond, facts.rateNoun);
  if (card.isSource) {
    const status = { value: "", label: formatUnits(facts.journeyCount, "journey") };
    return { ...card, subtitle: formatCardMetric(throughput), throughput, status };
  }
  if (metrics.blockedBy !== undefined) {
    const fullLabel = `by ${inputs.blockerName ?? "a dependency"}`;
    const label = truncateToWidth(fullLabel, { size: 13 }, blockerWidth);
    return {
      ...card,
      isBlocked: true,
      status: { value: blockedValue, label, fullLabel, state: "near" },
      bar: utilizationBar(1, "near"),
    };
  }
  if (metrics.capacityPerSecond === null) return { ...card, throughput, status: { value: "", label: "no limit" } };
  const loaded = withUtilization({ ...card, throughput }, metrics.demandUtilization, loadStateOf(metrics));
  const shards = reportFacts?.shards;
  if (shards === undefined || loaded.status === null || !startsWithShards(card.caption)) return loaded;
  const isHot = hasHotShard(shards);
  return {
    ...loaded,
    status: { ...loaded.status, prefix: isHot ? "Hot:" : "Max", isHot },
    shardBars: shardBars(shards),
  };
}

/** A label has no machines of its own, so it shows only its traffic. */
function labelAppearance(
  node: DesignNode,
  kind: ComponentKind,
  shardCount: number,
  metrics: NodeCanvasMetrics | undefined,
): CardAppearance {
  const caption = formatShards(shardCount);
  const card: CardAppearance = {
    ...plainAppearance(node, kind),
    caption,
    subtitle: caption,
    machineCount: 1,
    isLabel: true,
  };
  if (metrics === undefined) return card;
  if (metrics.availability === 0) return downAppearance(card);
  return { ...card, throughput: throughputMetric(metrics.demandPerSecond, "req") };
}

export function cardColors(
  { category, color }: CardAppearance,
  palette: DiagramPalette,
): ReturnType<typeof categoryColors> {
  if (color === undefined) return categoryColors(category, palette);
  const { ink, fill } = swatchOf(color, palette);
  return { accent: ink, tint: fill };
}

export function withUtilization(
  card: CardAppearance,
  utilization: number,
  state: LoadState,
  isFlow = false,
): CardAppearance {
  // Smaller values would take too much space.
  const value = utilization > 0 && utilization < 0.001 ? "<0.1%" : formatUtilization(utilization);
  const status = { value, label: isFlow ? "busy" : "util", state, isUtilization: !isFlow };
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

/** Keeps the clauses of a single machine's caption that have news: "80% hit rate", but not "1 node" or "Managed". */
function withoutDefaults(caption: string): string {
  return joinClauses(...caption.split(", ").filter((clause) => /\d/.test(clause) && !/^1 [a-z]+$/.test(clause)));
}

/** Replaces both forms of the caption with a change, such as "2 instances down". */
export function withCaption(card: CardAppearance, caption: string): CardAppearance {
  return { ...card, caption, subtitle: caption, zones: "" };
}

function cardCaption(node: DesignNode, kind: ComponentKind, { facts, metrics, reportFacts }: CardInputs): string {
  const caption = nodeCaption(node, kind, facts.replicaInstances ?? metrics?.instances);
  if (reportFacts?.hitRatio !== undefined && kind.resolve(node.settings)["hitRatio"] === null)
    return withHitRate(caption, reportFacts.hitRatio);
  if (caption !== onePrimary) return caption;
  if (facts.replicationRole === null) return joinClauses(onePrimary, "no replica");
  return `1 ${facts.replicationRole}`;
}

/** Sets the hit rate in a caption. A type's name gives way to it, but a count stays. */
export function withHitRate(caption: string, hitRatio: number): string {
  const others = caption.split(", ").filter((clause) => !clause.endsWith(hitRateLabel) && /\d|^auto$/.test(clause));
  return joinClauses(...others, formatHitRate(hitRatio));
}

export type CardTag = "Overloaded" | "Degraded" | "Down" | "Changed";

export function tagOf({ state, isDegraded }: CardAppearance): CardTag | null {
  if (state === "down") return "Down";
  if (state === "over") return "Overloaded";
  return isDegraded === true ? "Degraded" : null;
}

export interface TagAppearance {
  readonly icon: CardTag;
  readonly text: string;
  readonly state: LoadState;
}

export function tagAppearance(card: CardAppearance): TagAppearance | null {
  if (card.mark !== undefined) return card.mark;
  // A client has no other space for its error rate.
  if (card.isSource && card.status?.state === "over")
    return { icon: "Degraded", text: formatCardMetric(card.status), state: "over" };
  const tag = tagOf(card);
  return tag && { icon: tag, text: tag, state: "over" };
}

/** Drops the text that fits only in a full card's own row. */
export function shortMetric(metric: CardMetric): CardMetric {
  return { ...metric, prefix: "", ...(metric.value === blockedValue && { label: "" }) };
}

export function formatCardMetric({ prefix = "", value, label }: CardMetric): string {
  return `${prefix} ${value} ${label}`.trim();
}
