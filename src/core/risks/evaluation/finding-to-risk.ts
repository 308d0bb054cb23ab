import type { Rule } from "#src/core/component-api/rules/failure-rule.ts";
import type { DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { listNames } from "#src/core/component-api/rules/rule-helpers.ts";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import type { MissingSetting, Risk } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { definedFields, unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { noteAssumption } from "./assumed-overload.ts";
import { completeFinding } from "./complete-finding.ts";
import { type Assumption, overloadRules, rateFinding } from "./severity.ts";
import type { StructuralFinding } from "./structural-rule.ts";
import { computeUserImpact } from "./user-impact.ts";

/** Hangs and maintenance also stop a single instance, so it ranks as if down this long per year (an estimate). */
const singlePointMinutes = 120;
/** The ranking bonus for a risk that follows from the user's own values, in minutes per year (a convention). */
const configuredMinutes = 20;

/**
 * Converts a rule's finding to a report entry with a severity and the affected IDs. Returns null if it isn't a risk.
 * Set `isSingleFinding` if the rule reports at most one finding per component, so that the component alone identifies
 * the risk at any load.
 */
export function findingToRisk(
  rule: Rule,
  found: StructuralFinding,
  design: DesignFacts,
  subject: NodeFacts | null,
  isSingleFinding = false,
): Risk | null {
  const finding = completeFinding(found, subject);
  const nodes = unique([...(subject === null ? [] : [subject.id]), ...finding.nodes]);
  const affected = subject ?? itemById(design.nodes, nodes[0]) ?? null;
  const use = computeUserImpact(finding.budgetImpact, design, affected);
  const rating = rateFinding(rule.id, finding, nodes, design, use);
  if (rating === null) return null;
  const { severity, assumption, topic, condition, isConfigured } = rating;
  const { minutesPerYear } = finding.budgetImpact;
  const isOverload = overloadRules.has(rule.id);
  const { title } = finding;
  const { impact, prevention } = isOverload && assumption !== null ? noteAssumption(finding, assumption) : finding;
  const premise = rule.reads === "spare-capacity" ? noteScaledNodes(design, nodes) : [];
  const notes = condition === undefined ? [] : [`This depends on ${condition}.`];
  const isOwnSinglePoint =
    finding.singlePointOfFailure && affected?.metrics.availabilityFrom === "failures-and-repairs";
  const minutes = minutesPerYear || 1;
  const rankedMinutes = Math.max(minutes, isOwnSinglePoint ? singlePointMinutes : 0);
  return {
    rule: rule.id,
    at: isSingleFinding ? nodes.slice(0, 1) : (finding.at ?? [...nodes, ...finding.edges]),
    severity,
    waitsForReview: finding.waitsForReview ?? rule.waitsForReview ?? true,
    budgetShare: use.overall,
    priority: use.priority * (rankedMinutes / minutes) + (isConfigured ? configuredMinutes : 0),
    budget: finding.budgetImpact.overspent === undefined ? "errors" : "money",
    // Report a replica set under its database, because the canvas shows them as one node.
    nodes: unique(nodes.map(ownerId)),
    edges: finding.edges.filter((id) => !isDerivedId(id)),
    title: isDerivedId(nodes[0] ?? "") ? title.replace(" replicas is ", " replicas are ") : title,
    evidence: { ...finding.evidence, ...(affected && overloadEvidence(rule, affected)) },
    impact: [...premise, impact, ...notes].join(" "),
    detection: finding.detection,
    response: finding.response,
    prevention,
    source: rule.source,
    missing: [
      ...(subject === null ? [] : finding.assumes.map((setting) => ({ of: subject.id, setting }))),
      ...(isOverload ? settingsToConfirm(assumption) : []),
    ],
    fix: finding.fix === undefined || editsReplicaSet(finding.fix) ? null : finding.fix,
    ...definedFields({
      topic,
      singlePointOfFailure: finding.singlePointOfFailure,
      outageUnderLoad: finding.outageUnderLoad,
    }),
  };
}

/** Marks the risk that reports a component's lack of capacity, which ranks above all risks that need a trigger. */
function overloadEvidence({ id, reads, supersedes = [] }: Rule, { metrics }: NodeFacts): Risk["evidence"] {
  if (!isOverloaded(metrics)) return {};
  if (reads !== "today" || ![id, ...supersedes].some((each) => overloadRules.has(each))) return {};
  // Retries can overload a component whose demand is below its capacity.
  return { overloadFactor: Math.max(metrics.demandUtilization, 1) };
}

function noteScaledNodes(design: DesignFacts, ids: readonly string[]): readonly string[] {
  const scaled = ids.flatMap((id) => itemById(design.nodes, id) ?? []).filter(({ today }) => isOverloaded(today));
  return scaled.length === 0 ? [] : [`With the capacity of ${listNames(scaled)} raised:`];
}

function settingsToConfirm(assumption: Assumption | null): readonly MissingSetting[] {
  if (assumption === null || assumption.type === "traffic") return [];
  return assumption.type === "partitions"
    ? [{ of: assumption.stream.id, setting: "partitions" }]
    : [{ of: ownerId(assumption.component.id), setting: assumption.setting }];
}

function editsReplicaSet({ edit }: Fix): boolean {
  const ends = (edit.newEdges ?? []).flatMap(({ source, target }) => [source, target]);
  return [...Object.keys(edit.nodeSettings ?? {}), ...Object.keys(edit.edgeSettings ?? {}), ...ends].some(isDerivedId);
}
