import { catalog } from "#library/catalog.ts";
import { isEvaluated } from "#src/analysis/compile/results/slo-verdict.ts";
import { formatSlo, missedSlos } from "#src/analysis/metrics/text/format-verdict.ts";
import { openHints, openRisks } from "#src/analysis/risks/open-risks.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { journeyLabel, journeyWithVerb } from "#src/core/design/names.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { Test, TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { checkMetric } from "./check-metric.ts";
import { checkNodeCount } from "./check-node-count.ts";
import { checkOutage } from "./check-outage.ts";
import { checkEntity, checkStoreTypes } from "./entities/check-entity.ts";
import { describeResizing } from "./failures/describe-resizing.ts";
import { matchNodes, pathOf } from "./match-nodes.ts";
import { isIn } from "./node-queries.ts";
import { describeOverload, overloadFailure } from "./overloaded-nodes.ts";
import {
  findDeadEnd,
  findMissingRole,
  findUnclearRole,
  findUnconfirmedRoute,
  flawFailure,
} from "./sketch/preconditions.ts";

/** The outcome of checking a design against one condition, with the evidence. */
export interface CheckResult {
  /** Null if the condition can't be evaluated, for example because a journey is missing or not connected yet. */
  readonly holds: boolean | null;
  /** IDs of the nodes and journeys that this result is about. */
  readonly at: readonly string[];
  /** A description of the result, without a trailing period. */
  readonly found: string;
  /** The measured value, if the test compares a metric with a limit. */
  readonly value?: number | null;
  /** The what-if effects that demonstrate the result on the canvas. */
  readonly supposed?: readonly ScenarioEffect[];
  /**
   * Set if the condition fails because the design is overloaded, so that such failures can be grouped under one cause.
   */
  readonly isOfOverload?: true;
  /** Set if `found` names what the design lacks, which gives the fix away. */
  readonly isMissing?: true;
  /** For a failed condition: what to change and why, in full sentences. */
  readonly advice?: string;
  /** For a failed condition: a key that is equal for conditions with the same root cause. */
  readonly cause?: string;
  /** Set if the failure is a major flaw, which comes first among the gaps. */
  readonly capsLevel?: true;
  /** Set if the components pass the test, but the candidate hasn't shown this key idea. */
  readonly keyIdea?: string;
  /** The ID of the role, the connection's call rate, or the key idea that an answer from the candidate would settle. */
  readonly unclear?: { readonly role?: string; readonly edge?: string; readonly keyIdea?: string };
}

export function evaluateTest(test: Test, analyzed: AnalyzedDesign): CheckResult {
  if ("of" in test) return check(test, analyzed);
  const journey = "journey" in test ? test.journey : undefined;
  if (journey !== undefined && !analyzed.report.journeys.some(({ id }) => id === journey))
    return inconclusive("The design doesn't have this journey");
  const unconnected = findUnconnectedJourney(analyzed, journey === undefined ? undefined : [journey]);
  const needsTraffic = test.type === "figure" || test.type === "loss" || test.type === "slos";
  if (unconnected !== null && needsTraffic) return inconclusive(unconnected);
  const unconfirmed = findUnconfirmedRoute(test, analyzed);
  if (unconfirmed !== null) return unconfirmed;
  const result = findMissingRole(test, analyzed) ?? findDeadEnd(test, analyzed) ?? check(test, analyzed);
  if (result.isOfOverload) return result;
  if (result.holds !== true) return findUnclearRole(test, analyzed) ?? result;
  const isAbsence = test.type === "finding" || (test.type === "has" && test.atMost !== undefined);
  return unconnected !== null && isAbsence ? inconclusive(unconnected) : result;
}

function check(test: Test, analyzed: AnalyzedDesign): CheckResult {
  switch (test.type) {
    case "figure":
      return checkMetric(test, analyzed);
    case "has":
      return checkNodeCount(test, analyzed);
    case "loss":
      return checkOutage(test, analyzed);
    case "setting":
      return checkSetting(test, analyzed);
    case "finding":
      return checkFindings(test, analyzed);
    case "data":
      return checkEntity(test, analyzed);
    case "stores":
      return checkStoreTypes(analyzed);
    case "slos":
      return checkSlos(test, analyzed);
    case "all":
    case "any":
      return checkCombined(test, analyzed);
  }
}

const inconclusive = (detail: string): CheckResult => ({ holds: null, at: [], found: detail });

/**
 * Returns a message if one of the journeys is missing or not connected. Otherwise, an incomplete design could pass
 * checks just because it gets no traffic.
 */
export function findUnconnectedJourney(
  analyzed: AnalyzedDesign,
  journeyIds: readonly string[] = analyzed.requiredJourneys,
): string | null {
  const { design, report } = analyzed;
  for (const id of journeyIds) {
    const journey = itemById(report.journeys, id);
    if (journey === undefined) return `The design has no “${journeyLabel(design, id)}” journey`;
    const isServed = [...journey.breakdown.map(({ node }) => node), ...(pathOf(analyzed, id)?.laterNodes ?? [])].some(
      (node) => !isIn(design, node, "source"),
    );
    if (!isServed) return `${journeyWithVerb(design, id, "isn't", "aren't")} connected to any component yet`;
  }
  return null;
}

function checkSetting({ parts, setting, is }: TestOfType<"setting">, analyzed: AnalyzedDesign): CheckResult {
  const matches = matchNodes(analyzed, parts);
  // Replicas also serve reads if they share them with the primary.
  const valid: readonly unknown[] = setting === "readFrom" && is === "replicas" ? [is, "both"] : [is];
  const holds = matches.every(({ kind, settings = {} }) =>
    valid.includes(catalog.get(kind)?.resolve(settings)[setting]),
  );
  const at = idsOf(matches);
  if (matches.length === 0) return { holds: false, at, found: "The design has no matching component" };
  return { holds, at, found: `The setting ${holds ? "has" : "doesn't have"} the required value` };
}

function checkFindings({ none }: TestOfType<"finding">, analyzed: AnalyzedDesign): CheckResult {
  const flaw = analyzed.sketch?.flaws.find(({ rule }) => none.includes(rule));
  if (flaw !== undefined) return flawFailure(flaw);
  const findings = analyzed.report.risks;
  const risks = [...openRisks(findings), ...openHints(findings)].filter(({ rule }) => none.includes(rule));
  const [first] = risks;
  if (first === undefined) {
    const resizing = none.includes("structure.saturated") && describeResizing(analyzed, analyzed.design.nodes.keys());
    const found = resizing ? `This is met only after resizing. ${resizing.slice(0, -1)}` : "No such problem was found";
    return { holds: true, at: [], found };
  }
  const isOverload =
    first.rule === "structure.saturated" ||
    (first.rule === "target.latency-missed" && describeOverload(analyzed) !== null);
  return {
    holds: false,
    at: risks.flatMap(({ at }) => at),
    found: (isOverload && analyzed.sketch !== null ? describeOverload(analyzed) : null) ?? first.title,
    ...(isOverload
      ? overloadFailure(analyzed)
      : {
          advice: first.prevention,
          cause: first.rule === "target.latency-missed" ? `latency ${first.at[0]}` : first.rule,
        }),
  };
}

function checkSlos({ types }: TestOfType<"slos">, analyzed: AnalyzedDesign): CheckResult {
  const { design, report } = analyzed;
  const missed = missedSlos(report.verdict).filter(({ type }) => types.includes(type));
  const [worst] = missed;
  const skipped = report.verdict.slos.find((slo) => !isEvaluated(slo) && types.includes(slo.type));
  if (worst === undefined && skipped !== undefined) return inconclusive(`The ${formatSlo(design, skipped)}`);
  if (worst === undefined) return { holds: true, at: [], found: "No SLO is missed" };
  const isCausedByOverload = worst.type !== "budget" && describeOverload(analyzed) !== null;
  return {
    holds: false,
    at: missed.flatMap((slo) => (slo.type === "budget" ? [] : slo.journey)),
    found: `The ${formatSlo(design, worst)}`,
    ...(isCausedByOverload && overloadFailure(analyzed)),
  };
}

function checkCombined({ type, of }: TestOfType<"all" | "any">, analyzed: AnalyzedDesign): CheckResult {
  const results = of.map((test) => evaluateTest(test, analyzed));
  const decisive = results.find(({ holds }) => holds === (type === "any"));
  if (decisive !== undefined) return decisive;
  return results.find(({ holds }) => holds === null) ?? results[0] ?? inconclusive("There's nothing to evaluate");
}
