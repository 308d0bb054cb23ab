import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type {
  Finding,
  KindRule,
  MissingSettingsResult,
  RuleGenerator,
  RuleResult,
} from "#src/core/component-api/rules/failure-rule.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { decisionsByFindingKey, findingKey } from "#src/core/design/accepted-findings.ts";
import type { Decision } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";
import type { WorkBudget } from "#src/core/util/work-budget.ts";
import { createDesignFacts } from "./evaluation/design-facts.ts";
import { findingToRisk } from "./evaluation/finding-to-risk.ts";
import { mergeOutageRisks } from "./evaluation/merge-outage-risks.ts";
import { missingSettingsRisk } from "./evaluation/missing-settings-risk.ts";
import { querySolver } from "./evaluation/query-solver.ts";
import type { StructuralFinding, StructuralRule, StructuralSearch } from "./evaluation/structural-rule.ts";
import { rankByHarm } from "./open-risks.ts";
import { outageOf } from "./risk-failure.ts";
import { commonNodeRules } from "./rules/common-node-rules.ts";
import { structuralRules } from "./rules/structural-rules.ts";

/** A rule check that's paused until a changed design is solved. */
interface PendingCheck {
  readonly rule: KindRule;
  readonly node: NodeFacts;
  readonly search: RuleGenerator;
  next: ReturnType<RuleGenerator["next"]>;
}

/** Expected number of design variants that the rules solve per component. Determines the work budget. */
const SOLUTIONS_PER_NODE = 0.5;
/** Each check's own work budget, so that cheap rules can finish after the shared budget runs out. */
const STEPS_PER_CHECK = 1e5;

/**
 * Runs every rule on a report. Rules that need no extra solving run in the constructor. The others advance one solution
 * per `step()`, so the caller can stop early. Solutions are cached per analysis.
 */
export class RiskSearch {
  /** True if a rule was skipped because it exceeded the work budget. */
  isPartial = false;
  private readonly budget: WorkBudget;
  private readonly catalog: Catalog;
  private readonly solve: ReturnType<typeof querySolver>;
  private readonly found: Risk[] = [];
  private readonly skippedChecks: (MissingSettingsResult & { readonly rule: KindRule; readonly node: NodeFacts })[] =
    [];
  private pendingChecks: PendingCheck[] = [];
  private pendingSearches: { readonly rule: StructuralRule; readonly search: StructuralSearch }[] = [];
  private readonly design: ReturnType<typeof createDesignFacts>;
  /** Maps a rule ID to the rules that it supersedes at the same node or edge. */
  private readonly supersedes = new Map<string, readonly string[]>();
  private readonly accepted: ReadonlyMap<string, Decision>;

  constructor(analysis: PreparedAnalysis, catalog: Catalog, report: AnalysisReport) {
    this.catalog = catalog;
    this.solve = querySolver(analysis, catalog, report.load);
    this.budget = stageBudget(analysis.prepared, SOLUTIONS_PER_NODE * report.nodes.length);
    this.design = createDesignFacts(analysis, report);
    const { resolved } = analysis.compiled;
    const { design } = resolved;
    // Rules need metrics, and an unsolved report has none.
    if (report.isUnsolved === true) {
      this.accepted = new Map();
      this.isPartial = report.omitted !== undefined;
      return;
    }
    this.accepted = decisionsByFindingKey(design);
    const nameOf = (id: string): string => nodeName(design, id);
    for (const rule of structuralRules) {
      this.supersedes.set(rule.id, rule.supersedes ?? []);
      const context = { design: this.design, analysis, resolved, catalog, report, nameOf, solve: this.solve };
      const outcome = this.check(() => rule.check(context)) ?? [];
      if ("next" in outcome) this.pendingSearches.push({ rule, search: outcome });
      else this.addStructuralFindings(rule, outcome);
    }
    const { down } = analysis.compiled.state;
    for (const node of this.design.nodes) {
      // Skip components that have no traffic or are already down in the scenario.
      if (down.has(node.id) || !node.visits.some(({ perSecond }) => perSecond > 0)) continue;
      for (const rule of [...(catalog.get(node.kind)?.rules ?? []), ...commonNodeRules]) this.runRule(rule, node);
    }
  }

  /** Number of rule checks that still need a solution. */
  get pending(): number {
    return this.pendingChecks.length + this.pendingSearches.length;
  }

  /** Cancels the pending checks of every rule that isn't in `rules`. */
  keepOnly(rules: ReadonlySet<string>): void {
    this.pendingChecks = this.pendingChecks.filter(({ rule }) => rules.has(rule.id));
    this.pendingSearches = this.pendingSearches.filter(({ rule }) => rules.has(rule.id));
  }

  /** Solves one more design. Returns true if no work is pending. */
  step(): boolean {
    const next = this.pendingChecks.shift();
    const isDone = this.budget.run(() => {
      if (next !== undefined) this.advanceCheck(next);
      else this.advanceSearch();
      return true;
    });
    if (isDone === undefined) {
      this.isPartial = true;
      this.keepOnly(new Set());
    }
    return this.pending === 0;
  }

  /** Returns the risks found so far, most harmful first. */
  risks(): readonly Risk[] {
    const subjectIdsOf = ({ nodes, edges }: Risk): readonly string[] => [...nodes.slice(0, 1), ...edges.slice(0, 1)];
    const superseded = new Set(
      this.found.flatMap((risk) =>
        (this.supersedes.get(risk.rule) ?? []).flatMap((other) => subjectIdsOf(risk).map((id) => `${other} ${id}`)),
      ),
    );
    const isOutage = (risk: Risk): boolean => outageOf(risk) !== undefined;
    const remaining = mergeOutageRisks(
      this.found.filter(
        (risk) => !isOutage(risk) && !subjectIdsOf(risk).some((id) => superseded.has(`${risk.rule} ${id}`)),
      ),
      this.found.filter(isOutage),
    );
    const missingSettings = missingSettingsRisk(this.skippedChecks, this.catalog);
    return rankByHarm([...remaining, ...(missingSettings === null ? [] : [missingSettings])]).map((risk) => {
      const decision = this.accepted.get(findingKey(risk));
      return decision === undefined ? risk : { ...risk, acknowledged: decision.text ?? "" };
    });
  }

  private check<Value extends object | null>(task: () => Value): Value | undefined {
    const value = this.budget.run(task, STEPS_PER_CHECK);
    if (value === undefined) this.isPartial = true;
    return value;
  }

  private runRule(rule: KindRule, node: NodeFacts): void {
    this.supersedes.set(rule.id, rule.supersedes ?? []);
    const outcome = this.check(() => rule.check({ node, settings: undefined, design: this.design })) ?? null;
    if (!isSearch(outcome)) {
      this.addVerdict(rule, node, outcome);
      return;
    }
    const next = this.check(() => outcome.next());
    if (next === undefined) return;
    if (next.done === true) this.addVerdict(rule, node, next.value);
    else this.pendingChecks.push({ rule, node, search: outcome, next });
  }

  private advanceCheck(waiting: PendingCheck): void {
    const { rule, node, search, next } = waiting;
    if (next.done === true) return;
    waiting.next = search.next(this.solve(next.value));
    if (waiting.next.done === true) this.addVerdict(rule, node, waiting.next.value);
    else this.pendingChecks.push(waiting);
  }

  private advanceSearch(): void {
    const [first] = this.pendingSearches;
    const next = first?.search.next();
    if (first === undefined || next?.done !== true) return;
    this.pendingSearches.shift();
    this.addStructuralFindings(first.rule, next.value);
  }

  private addStructuralFindings(rule: StructuralRule, findings: readonly StructuralFinding[]): void {
    this.found.push(...findings.flatMap((finding) => findingToRisk(rule, finding, this.design, null) ?? []));
  }

  private addVerdict(rule: KindRule, node: NodeFacts, verdict: RuleResult): void {
    if (verdict === null) return;
    if ("needs" in verdict) {
      this.skippedChecks.push({ ...verdict, rule, node });
      return;
    }
    const isSingleFinding = "title" in verdict;
    const findings: readonly Finding[] = isSingleFinding ? [verdict] : verdict;
    this.found.push(
      ...findings.flatMap((finding) => findingToRisk(rule, finding, this.design, node, isSingleFinding) ?? []),
    );
  }
}

function isSearch(outcome: RuleResult | RuleGenerator): outcome is RuleGenerator {
  return outcome !== null && "next" in outcome;
}
