import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Evidence, Fix, RiskTopic } from "#src/core/results/finding.ts";
import type { FailureImpact } from "./failure-impact.ts";
import type { ChangedDesign, DesignFacts, NodeFacts } from "./rule-facts.ts";

export interface Rule {
  /** The component family and failure mode, such as `cache.down`. Types in the same family share the ID. */
  readonly id: string;
  /**
   * By default, a risk needs a trigger, such as a slow dependency. Set false if a metric proves it at the current load
   * (such as an overload, a missed SLO, or a single point of failure), which ranks it higher within its severity.
   */
  readonly waitsForReview?: false;
  /**
   * In an overloaded design, a rule runs as if the overload were fixed, so that the overload hides no other risk.
   * `today`: it reads the real result instead, because it reports an overload, its cause, or its effect.
   * `spare-capacity`: it quotes capacities, so its findings name the components that were scaled.
   */
  readonly reads?: "today" | "spare-capacity";
  /** A citation for the failure mode. */
  readonly source: string;
  /** IDs of less specific rules. If this rule fires, their findings for the same node or edge are dropped. */
  readonly supersedes?: readonly string[];
}

/** Detects one failure mode of a component type in a design. */
export interface FailureRule<KindSettings> extends Rule {
  /** A generic name for the failure mode: "Cache outage". */
  readonly title: string;
  /** One sentence that describes the trigger condition. */
  readonly firesWhen: string;
  /**
   * Checks one node that receives traffic. To analyze a modified design, write a generator that calls `yield*
   * solveWhatIf(…)`. That's expensive, so first rule out the risk with a cheap check.
   */
  readonly check: (context: RuleContext<KindSettings>) => RuleResult | RuleGenerator;
}

export interface RuleContext<KindSettings> {
  readonly node: NodeFacts;
  readonly settings: KindSettings;
  readonly design: DesignFacts;
}

/** Null if there's no risk, one or more findings, or the settings that the rule needs before it can run. */
export type RuleResult = null | Finding | readonly Finding[] | MissingSettingsResult;

export type RuleGenerator = Generator<WhatIfQuery, RuleResult, ChangedDesign | null>;

export interface MissingSettingsResult {
  /** Names of the missing node or edge settings. */
  readonly needs: readonly string[];
  readonly edge?: string;
}

/** A node, call, or journey, or its ID. */
export type Reference = string | { readonly id: string };

export interface Finding {
  /** Names the affected components. Must be unique among this rule's findings. */
  readonly title: string;
  /** Omit it if no request is affected. */
  readonly budgetImpact?: FailureImpact;
  /** The computed metrics that triggered the rule. */
  readonly evidence: Evidence;
  /** The consequence, with this design's numbers. */
  readonly impact: string;
  /** The metric and threshold to alert on. */
  readonly detection: string;
  /** Omit it if no immediate action is needed. */
  readonly response?: string;
  readonly prevention: string;
  /** Other affected nodes. The checked node is always listed first. */
  readonly nodes?: readonly Reference[];
  readonly edges?: readonly Reference[];
  /** Extra IDs, such as a journey ID, that distinguish findings with the same rule, nodes, and edges. */
  readonly at?: readonly Reference[];
  /** Settings that this finding depends on. The risk lists those that the checked node doesn't set. */
  readonly assumes?: readonly string[];
  /** Marks this finding as needing a trigger, even if metrics prove the rule's other findings. */
  readonly waitsForReview?: true;
  /** Set if the finding is generic. It's then low, unless it threatens an SLO or stops a consumer. */
  readonly topic?: RiskTopic;
  /** The highest severity, for a finding that depends on something that the design doesn't show. */
  readonly maxSeverity?: "high" | "medium" | "low";
  /** Set if the finding follows from the user's own values. In a sketch, it also ranks above findings from defaults. */
  readonly minSeverity?: "high" | "medium";
  readonly fix?: Fix;
}

/** A what-if variant of the design, with any combination of an edit, failure effects, and a removed node. */
export interface WhatIfQuery {
  readonly without?: string;
  readonly effects?: readonly ScenarioEffect[];
  readonly edit?: DesignEdit;
}

/** Solves a what-if variant at the current load. Returns null if it can't be computed. */
export function* solveWhatIf(query: WhatIfQuery): Generator<WhatIfQuery, ChangedDesign | null, ChangedDesign | null> {
  return yield query;
}

/** A rule as stored in the catalog. It accepts raw settings and parses them first. */
export type KindRule = FailureRule<unknown>;
