import { ArrowRight, CircleAlert } from "lucide-react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import {
  describeChangeReason,
  describeSloMiss,
  formatLatencyContributor,
  formatPlannedSlo,
} from "#src/core/planning/instances/describe-plan.ts";
import type { InstancePlan, PlannedChange, PlannedTarget } from "#src/core/planning/instances/instance-plan.ts";
import type { Verdict } from "#src/core/results/verdict-report.ts";
import { formatCount, formatDurationMs, formatMoney, formatUtilization } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Chip } from "#src/editor/widgets/chip.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./planner-dialog.module.css";

const maxContributors = 3;

function formatMetCount({ slos }: Verdict): string {
  return `${slos.filter(({ met }) => met).length} of ${slos.length}`;
}

/** Shows a capacity plan's changes, its effect on SLOs, and the problems that scaling out can't fix. */
export function PlanResult({ plan }: { readonly plan: InstancePlan }) {
  const design = useSession((state) => state.design);
  const missed = plan.targets.filter(({ outcome }) => outcome !== "met");
  return (
    <>
      <dl className={styles["sums"]}>
        <PlanTotal
          term="Instances"
          before={formatCount(plan.before.instances)}
          after={formatCount(plan.after.instances)}
        />
        <PlanTotal
          term="Saturates at"
          before={formatLimit(plan.before.maxLoad)}
          after={formatLimit(plan.after.maxLoad)}
        />
        <PlanTotal
          term="Monthly cost"
          before={formatMoney(plan.before.monthlyCost)}
          after={formatMoney(plan.after.monthlyCost)}
        />
        {plan.after.verdict.slos.length === 0 ? null : (
          <PlanTotal
            term="SLOs met"
            before={formatMetCount(plan.before.verdict)}
            after={formatMetCount(plan.after.verdict)}
          />
        )}
      </dl>
      {plan.changes.length === 0 ? null : (
        <Table
          caption="Planned changes"
          columns={changeColumns(design, plan)}
          rows={plan.changes}
          rowKey={(row) => row.node}
        />
      )}
      {missed.length === 0 && plan.stuck.length === 0 ? null : (
        <section className={styles["beyond"]}>
          <h4>Not fixed by adding instances</h4>
          <ul>
            {plan.stuck.map(({ node, utilization, reason }) => (
              <li key={node}>
                <CircleAlert size={15} aria-hidden="true" />
                <div>
                  <b>
                    {nodeName(design, node)} stays{" "}
                    {utilization === null ? "saturated" : `at ${formatUtilization(utilization)} utilization`}
                  </b>
                  <p>{reason}</p>
                </div>
              </li>
            ))}
            {missed.map((target) => (
              <li key={`${target.journey} ${target.percentile} ${target.ms}`}>
                <CircleAlert size={15} aria-hidden="true" />
                <div>
                  <b>{formatPlannedSlo(design, target)}</b>
                  <p>{describeSloMiss(design, target)}</p>
                  <ol aria-label="Latency breakdown">
                    {target.contributors.slice(0, maxContributors).map((contributor) => (
                      <li key={contributor.node}>{formatLatencyContributor(design, contributor)}</li>
                    ))}
                  </ol>
                </div>
              </li>
            ))}
          </ul>
        </section>
      )}
      {plan.targets.length === 0 ? null : (
        <Table
          caption="Latency SLOs before and after"
          columns={targetColumns(design)}
          rows={plan.targets}
          rowKey={(row) => `${row.journey} ${row.percentile} ${row.ms}`}
        />
      )}
    </>
  );
}

function PlanTotal({
  term,
  before,
  after,
}: {
  readonly term: string;
  readonly before: string;
  readonly after: string;
}) {
  return (
    <div>
      <dt>{term}</dt>
      <dd>
        <BeforeAfter before={before} after={after} />
      </dd>
    </div>
  );
}

function BeforeAfter({ before, after }: { readonly before: string; readonly after: string }) {
  if (before === after) return <b>{after}</b>;
  return (
    <span className={styles["fromTo"]}>
      {before}
      <ArrowRight size={13} aria-hidden="true" />
      <VisuallyHidden> to </VisuallyHidden>
      <b>{after}</b>
    </span>
  );
}

function changeColumns(design: Design, plan: InstancePlan): readonly Column<PlannedChange>[] {
  return [
    { id: "part", header: "Component", cell: (row) => <b>{nodeName(design, row.node)}</b> },
    {
      id: "instances",
      header: "Instances",
      align: "end",
      cell: (row) => <BeforeAfter before={formatCount(row.from)} after={formatCount(row.to)} />,
    },
    {
      id: "utilisation",
      header: "Utilization",
      align: "end",
      cell: (row) => (
        <BeforeAfter
          before={formatPlanUtilization(row.utilizationBefore)}
          after={formatPlanUtilization(row.utilizationAfter)}
        />
      ),
    },
    {
      id: "reason",
      header: "Reason",
      width: "52%",
      cell: (row) => <span className={styles["reason"]}>{describeChangeReason(design, row, plan.headroom)}</span>,
    },
  ];
}

function formatPlanUtilization(value: number | null): string {
  return value === null ? "unbounded" : formatUtilization(value);
}

function targetColumns(design: Design): readonly Column<PlannedTarget>[] {
  return [
    { id: "target", header: "Latency SLO", cell: (row) => formatPlannedSlo(design, row) },
    {
      id: "ms",
      header: "Limit",
      align: "end",
      cell: (row) => formatDurationMs(row.ms),
    },
    {
      id: "latency",
      header: "Latency",
      align: "end",
      cell: (row) => <BeforeAfter before={formatPlanLatency(row.beforeMs)} after={formatPlanLatency(row.afterMs)} />,
    },
    {
      id: "outcome",
      header: "Result",
      align: "end",
      cell: (row) => (
        <Chip state={row.outcome === "met" ? "ok" : "over"}>{row.outcome === "met" ? "met" : "missed"}</Chip>
      ),
    },
  ];
}

function formatPlanLatency(ms: number | null): string {
  return ms === null ? "unbounded" : formatDurationMs(ms);
}
