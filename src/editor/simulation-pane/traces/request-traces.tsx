import type { Design } from "#src/core/design/document.ts";
import type { SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { failureCauseLabels } from "../failure-cause-labels.ts";
import styles from "../results.module.css";
import { type PickedTrace, pickTraces } from "./pick-traces.ts";
import { TraceWaterfall } from "./trace-waterfall.tsx";

const reasonLabels = { slowest: "Slow", median: "Median", failed: "Failed" } as const;

interface RequestTracesProps {
  readonly design: Design;
  readonly traces: readonly SimulatedTrace[];
  readonly journey: string;
}

/** Lists sample request traces and shows the selected one as a waterfall. */
export function RequestTraces({ design, traces, journey }: RequestTracesProps) {
  const [setup, updateSetup] = useSimulationSetup();
  const picked = pickTraces(traces, journey);
  const shown = picked.find(({ key }) => key === setup.trace) ?? picked[0];
  if (shown === undefined) return <p className={styles["note"]}>No request of this journey has been traced yet.</p>;
  const columns: readonly Column<PickedTrace>[] = [
    { id: "why", header: "Request", cell: ({ reason }) => reasonLabels[reason] },
    {
      id: "at",
      header: "Arrived at",
      align: "end",
      cell: ({ trace }) => formatDurationMs(trace.arrivedMs, { digits: 4 }),
    },
    { id: "latency", header: "Latency", align: "end", cell: ({ latencyMs }) => formatDurationMs(latencyMs) },
    { id: "outcome", header: "Outcome", cell: ({ trace }) => formatOutcome(trace.outcome) },
  ];
  return (
    <>
      <Table
        caption="Sampled requests"
        columns={columns}
        rows={picked}
        rowKey={({ key }) => key}
        selectedKey={shown.key}
        onSelect={(trace) => updateSetup({ trace })}
      />
      <TraceWaterfall design={design} trace={shown.trace} outcome={formatOutcome(shown.trace.outcome)} />
    </>
  );
}

function formatOutcome(outcome: SimulatedTrace["outcome"]): string {
  if (outcome === "completed") return "succeeded";
  return outcome === "running" ? "in flight" : failureCauseLabels[outcome];
}
