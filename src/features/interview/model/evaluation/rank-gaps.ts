import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { significantRisks } from "#src/analysis/risks/open-risks.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { ascending, findById, lookUpAll, unique } from "#src/core/util/collections.ts";
import { appliesAtLevel, type Level, levels, type Question } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import type { EvaluatedCondition } from "./conditions.ts";
import { flawRules } from "./sketch/find-flaws.ts";
import type { SketchReading } from "./sketch-reading.ts";

/** An unmet requirement or a risk of a diagram. */
export interface Gap {
  /** `condition ID`, as in hints and review items, or `risk RULE`. */
  readonly id: string;
  /** The problem, without a trailing period. */
  readonly title: string;
  readonly advice: string;
  /** The IDs of the nodes and journeys that it's about. */
  readonly at: readonly string[];
  /** Equal for gaps that one change fixes. */
  readonly cause: string;
  /** Set for an unmet requirement. */
  readonly condition?: EvaluatedCondition;
}

export interface DiagramFindings extends Pick<SketchReading, "paths"> {
  readonly conditions: readonly EvaluatedCondition[];
  /** Worst first. */
  readonly risks: readonly Gap[];
}

const dualWrite = "structure.dual-write";

/**
 * These risks follow from the boxes, arrows, and labels alone. The conditions already cover overloads and single points
 * of failure, and the other rules depend on sizes and settings that a candidate never chose. Each has an edit that
 * closes it.
 */
const drawnFixes: Readonly<Record<string, string>> = {
  "structure.blocking-notification": "put a queue and a worker in front of the notification",
  "structure.dependency-cycle": "remove one call of the cycle, or make it async",
  [dualWrite]: "feed one store from the other, or label the second call “outbox”",
  "structure.duplicate-charge": "label the call to the provider “idempotent”",
  "structure.failover-data-loss": "label the replication “synchronous”",
  "structure.no-degradation": "label the calls that the response can do without “optional”",
  "structure.partial-write": "put a saga orchestrator in front, or move the steps that can wait behind a queue",
  "structure.repeated-side-effect": "label the consumer's call “idempotent”",
};

function isFair({ rule, assumption, nodes, edges }: Risk, design: Design): boolean {
  if (!Object.hasOwn(drawnFixes, rule) || assumption !== undefined) return false;
  // On a whiteboard, an outbox is a box or a label, although it's a table in the same database.
  const elements = [...lookUpAll(design.nodes, nodes), ...lookUpAll(design.edges, edges)];
  return rule !== dualWrite || !elements.some((element) => hasTrait(element, "outbox"));
}

/** A repair question supplies the design, so its other risks aren't the candidate's. */
export function findFairRisks(analyzed: AnalyzedDesign | null, { kind }: Question): readonly Gap[] {
  if (analyzed === null || kind === "repair") return [];
  const risks = significantRisks(analyzed.report.risks).filter((risk) => isFair(risk, analyzed.design));
  return firstOfEach(risks, ({ rule }) => rule).map((risk) => ({
    id: `risk ${risk.rule}`,
    title: risk.title,
    advice: `To fix it, ${drawnFixes[risk.rule]}.`,
    at: unique([...risk.nodes, ...lookUpAll(analyzed.design.edges, risk.edges).map(({ target }) => target)]),
    cause: causeOf(risk),
  }));
}

/** Names the cause as a condition does, so that one problem isn't raised twice. */
function causeOf({ rule, category, nodes, cause = nodes[0] }: Risk): string {
  if (rule === dualWrite) return flawRules.severalDatabases;
  return category === "failure" || category === "recovery" ? `outage ${cause}` : rule;
}

const journeyPrefix = "common answered-";

/** Lower is worse: a journey that doesn't work, a major flaw, each level's requirements, and then risks. */
export function gapTier({ condition }: Pick<Gap, "condition">): number {
  if (condition === undefined) return levels.length;
  if (condition.id.startsWith(journeyPrefix)) return -2;
  return condition.result.capsLevel ? -1 : levels.indexOf(condition.from);
}

/** Returns a diagram's gaps at this level, worst first, with one for each root cause. */
export function rankGaps(findings: DiagramFindings, level: Level): readonly Gap[] {
  const { conditions, risks } = findings;
  const unmet = conditions.filter(({ from, result }) => result.holds === false && appliesAtLevel(from, level));
  const gaps = [...findUnconnected(findings), ...unmet.map(conditionGap), ...risks].sort(ascending(gapTier));
  return firstOfEach(gaps, ({ cause }) => cause);
}

/** While a journey ends at its client, most conditions are undecided, including its own. */
function findUnconnected({ conditions, paths }: DiagramFindings): readonly Gap[] {
  const path = paths.find(({ nodes, laterNodes }) => nodes.length + laterNodes.length <= 1);
  const condition = path && findById(conditions, journeyPrefix + path.journey);
  if (!path || condition?.result.holds !== null) return [];
  const advice = "Draw a route from its client to the component that serves it.";
  return [
    { ...conditionGap(condition), advice, at: [...path.nodes, path.journey], cause: `unconnected ${path.journey}` },
  ];
}

export function conditionGap(condition: EvaluatedCondition): Gap {
  const id = `condition ${condition.id}`;
  const { found, advice = "", at, cause = id } = condition.result;
  return { id, title: found, advice, at, cause, condition };
}

function firstOfEach<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((group) => group.slice(0, 1));
}
