import type { Risk } from "#src/core/results/analysis-report.ts";
import { type Severity, severities } from "#src/core/results/finding.ts";
import { ascending, descending, groupBy } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { isOverload, openRisks } from "./open-risks.ts";
import { outageOf } from "./risk-failure.ts";

/** One entry of a risk list: its highest-ranked risk, with a title and an impact that cover the others. */
export interface RiskEntry extends Risk {
  /** Set if the entry has several risks. Each has its own fix, and is accepted separately. */
  readonly members?: readonly Risk[];
  /** The impact without the titles of the other members, for a view that lists them in full. */
  readonly ownImpact?: string;
}

/**
 * Returns the open risks in rank order, with one entry for each problem. Every list and count of a design's risks
 * starts here. The same input returns the same array.
 */
export function listedRisks(findings?: readonly Risk[]): readonly RiskEntry[] {
  return entriesOf(openRisks(findings));
}

const entriesOf = memoize((risks: readonly Risk[]): readonly RiskEntry[] => {
  const problems = [...groupBy(risks, (risk) => problemOf(causeOf(risk, risks) ?? risk)).values()];
  // A few single points of failure are separate decisions. More of them are one pattern.
  const singles = risks.filter(isSinglePoint);
  const keyOf = (risk: Risk) => (singles.length <= maxNamedRisks && singles.includes(risk) ? risk : patternOf(risk));
  return [...groupBy(problems, ([first]) => first && keyOf(first)).values()].flatMap(toEntry);
});

export const membersOf = (entry: RiskEntry): readonly Risk[] => entry.members ?? [entry];

/** These rules say that one component lacks capacity. The value is that component's index in `nodes`. */
const capacityRules: Readonly<Record<string, number>> = {
  "database.slow-query": 0,
  "external.rate-limited": 0,
  "gateway.bottleneck": 0,
  "gateway.rate-limit": 0,
  "node.above-safe-line": 0,
  "node.near-rate-limit": 0,
  "node.rejects": 0,
  "queue.consumer-lag": -1,
  "storage.throttling": 0,
  "structure.hot-shard": 0,
  "structure.idle-partition-consumers": 0,
  "structure.key-skew": -1,
  "structure.push-overload": 0,
  "structure.saturated": 0,
  "structure.survivors-overloaded": 0,
};

/** These rules describe an effect of one component's failure. The value is that component's index in `nodes`. */
const failureRules: Readonly<Record<string, number>> = {
  "cache.down": 0,
  "cache.miss-storm": 0,
  "gateway.auth-down": -1,
  "queue.broker-down": 0,
  "queue.message-loss": 0,
  "structure.blocking-notification": -1,
  "structure.cold-origin": 0,
  "structure.data-dies-with-instance": 0,
  "structure.even-quorum": 0,
  "structure.orchestrator-single": 0,
  "structure.shared-coordinator": 0,
};

/** Returns the risk that explains a zone outage or a missed SLO. */
function causeOf({ rule, nodes, evidence, severity }: Risk, risks: readonly Risk[]): Risk | undefined {
  if (rule === "target.latency-missed" && evidence["actualMs"] === null)
    return risks.find(
      (risk) => ["external.rate-limited", "node.rejects"].includes(risk.rule) && risk.nodes[0] === nodes[0],
    );
  // A severe SLO miss keeps its own entry.
  const isMinor = severity === "medium" || severity === "low";
  const causes: readonly unknown[] = rule === "structure.zone-outage" ? nodes : [isMinor && evidence["largestCause"]];
  return risks.find((risk) => risk.singlePointOfFailure && !risk.topic && causes.includes(risk.at[0] ?? ""));
}

/** Returns a key that's shared by risks with one cause. */
export function problemOf(risk: Risk): string | Risk {
  const { rule, nodes, topic, outageUnderLoad } = risk;
  if (topic !== undefined) return topic;
  if (rule === "target.availability-missed" || rule === "structure.synchronous-chain")
    return "managedService" in risk.evidence ? `failure ${risk.evidence["managedService"]}` : `downtime ${risk.at[0]}`;
  if (rule in capacityRules || outageUnderLoad?.overloaded.some(({ id }) => id === nodes[0]))
    return `capacity ${nodes.at(capacityRules[rule] ?? 0)}`;
  if (rule in failureRules || outageOf(risk) !== undefined) return `failure ${nodes.at(failureRules[rule] ?? 0)}`;
  if (rule === "gateway.cascade" || rule === "external.slow")
    return `threads ${nodes[rule === "external.slow" ? 1 : 0]}`;
  return rule === "structure.long-timeout" || rule === "gateway.aggressive-timeout" ? `deadline ${nodes[0]}` : risk;
}

/** Returns a key that's shared by one kind of problem in different components. Severe ones keep their own entries. */
function patternOf(risk: Risk): string | Risk {
  const { rule, severity, topic, waitsForReview, singlePointOfFailure: outage } = risk;
  const isSevere = !waitsForReview && (severity === "critical" || severity === "high") && !rule.startsWith("target.");
  if (topic !== undefined || isSevere) return risk;
  // This rule covers unlike components, from a pooler to a region, so their causes must match too.
  const cause = rule === "structure.single-point-of-failure" ? outage?.summary : outage && isSinglePoint(risk);
  return `${rule} ${cause} ${risk.outageUnderLoad === undefined}`;
}

const maxNamedRisks = 4;

function toEntry(problems: readonly (readonly Risk[])[]): readonly RiskEntry[] {
  const members = [...problems.flatMap((risks) => risks.slice(0, 1)), ...problems.flatMap((risks) => risks.slice(1))];
  // Managed services are all low, and their summary is their downtime.
  if (members[0]?.topic === "vendor-slas")
    members.sort(descending((risk) => risk.singlePointOfFailure?.downtimeMinutesPerYear ?? 0));
  const [first, ...others] = members;
  if (first === undefined || others.length === 0) return members;
  const { topic } = first;
  const titles = others.map(({ title }) => title);
  const more = titles.length > maxNamedRisks ? `; and ${titles.length - maxNamedRisks} more` : "";
  const also = ` Also: ${titles.slice(0, maxNamedRisks).join("; ")}${more}.`;
  const count = topic === undefined ? problems.length : members.length;
  const isVendors = topic === "vendor-slas";
  const similar = count > 1 ? ` (and ${count - 1} similar)` : "";
  const title = isVendors ? `Availability depends on the SLAs of ${count} managed services` : first.title + similar;
  const ownImpact = isVendors ? `${first.title}. ${first.impact}` : first.impact;
  return [
    {
      ...first,
      severity: worstSeverityOf(members) ?? first.severity,
      title,
      impact: ownImpact + also,
      ownImpact,
      members,
    },
  ];
}

const worstSeverityOf = (risks: readonly Risk[]): Severity | undefined =>
  severities.find((severity) => risks.some((risk) => risk.severity === severity));

const sectionTitles = {
  overloaded: "Overloaded components",
  spofs: "Single points of failure",
  "other-risks": "Other risks",
  "managed-services": "Managed services and vendors",
} as const;

interface RiskSection {
  readonly id: keyof typeof sectionTitles;
  readonly title: string;
  readonly entries: readonly RiskEntry[];
  /** Gives the number of single points of failure if some share an entry. */
  readonly note: string | null;
}

/** Whether one failure stops requests or background work, and the user can add redundancy. */
export const isSinglePoint = ({ singlePointOfFailure: outage }: Risk): boolean =>
  outage !== undefined && !outage.isManaged;

function sectionOf(entry: RiskEntry): RiskSection["id"] {
  if (isOverload(entry)) return "overloaded";
  if (membersOf(entry).some(isSinglePoint)) return "spofs";
  return entry.topic === "vendor-slas" || entry.singlePointOfFailure ? "managed-services" : "other-risks";
}

/** Splits entries into the sections that reports and the CLI list: overloads, and then by severity. */
export function riskSections(all: readonly RiskEntry[]): readonly RiskSection[] {
  const count = all.flatMap(membersOf).filter(isSinglePoint).length;
  return (Object.keys(sectionTitles) as RiskSection["id"][])
    .map((id): RiskSection => {
      const entries = all.filter((entry) => sectionOf(entry) === id);
      const note =
        id === "spofs" && count > entries.length
          ? `${count} single points of failure in total, with similar ones grouped.`
          : null;
      return { id, title: sectionTitles[id], entries, note };
    })
    .sort(
      ascending(({ id, entries }) =>
        id === "overloaded" ? -1 : severities.indexOf(worstSeverityOf(entries) ?? "low"),
      ),
    );
}
