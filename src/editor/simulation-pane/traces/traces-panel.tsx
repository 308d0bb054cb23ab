import { Play } from "lucide-react";
import { useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { isCurrentRun, isInProgress, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { simulate } from "#src/editor/shared/simulate.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { failureCauseLabels } from "../simulation-text.ts";
import { TraceWaterfall } from "./trace-waterfall.tsx";
import styles from "./traces-panel.module.css";
import { useThrottledRun } from "./use-throttled-run.ts";

/** Shows sampled requests from the latest simulation. */
export function TracesPanel() {
  const session = useSessionCommands();
  const run = useSession((state) => state.simulation);
  const isCurrent = useSession((state) => run !== null && isCurrentRun(run, state));
  const hasTraces = run !== null && (run.traces.length > 0 || isInProgress(run));
  return (
    <div className={styles["section"]}>
      {hasTraces && isCurrent ? null : (
        <div className={styles["prompt"]}>
          <p className={styles["note"]}>
            {hasTraces
              ? "The design or load changed after these requests were traced."
              : "Simulate the design to trace individual requests."}
          </p>
          <Button size="small" icon={<Play />} onClick={() => simulate(session)}>
            Simulate
          </Button>
        </div>
      )}
      {hasTraces ? <RunTraces run={run} /> : null}
    </div>
  );
}

function RunTraces({ run: newest }: { readonly run: SimulationRun }) {
  const session = useSessionCommands();
  const { traces, points, config } = useThrottledRun(newest);
  const design = useSession((state) => config.fixedDesign ?? state.design);
  const selectedJourney = useUi(selectedJourneySlice);
  const ids = points[0]?.journeys.map(({ id }) => id) ?? [];
  const journey = ids.find((id) => id === selectedJourney) ?? ids[0] ?? "";
  return (
    <>
      {ids.length < 2 ? null : (
        <SelectField
          label="Traced journey"
          hideLabel
          value={journey}
          options={optionsOf(ids, (id) => journeyName(design, id))}
          onChange={(id) => uiStore(session).set(selectedJourneySlice, id)}
        />
      )}
      <RequestTraces design={design} picked={pickTraces(traces, journey)} />
    </>
  );
}

const reasonLabels = { slowest: "Slow", median: "Median", failed: "Failed" } as const;

function RequestTraces({ design, picked }: { readonly design: Design; readonly picked: readonly PickedTrace[] }) {
  const [selectedKey, setSelectedKey] = useState<string | null>(null);
  const shown = picked.find(({ key }) => key === selectedKey) ?? picked[0];
  if (shown === undefined) return <p className={styles["note"]}>No request of this journey has been traced yet.</p>;
  const columns: readonly Column<PickedTrace>[] = [
    { header: "Request", cell: ({ reason }) => reasonLabels[reason] },
    {
      header: "Arrived at",
      align: "end",
      cell: ({ trace }) => formatDurationMs(trace.arrivedMs, { digits: 4 }),
    },
    { header: "Latency", align: "end", cell: ({ latencyMs }) => formatDurationMs(latencyMs) },
    { header: "Outcome", cell: ({ trace }) => formatOutcome(trace.outcome) },
  ];
  return (
    <>
      <Table
        caption="Sampled requests"
        columns={columns}
        rows={picked}
        rowKey={({ key }) => key}
        selectedKey={shown.key}
        onSelect={setSelectedKey}
      />
      <TraceWaterfall design={design} trace={shown.trace} />
    </>
  );
}

function formatOutcome(outcome: SimulatedTrace["outcome"]): string {
  if (outcome === "completed") return "succeeded";
  return outcome === "running" ? "in flight" : failureCauseLabels[outcome];
}

interface PickedTrace {
  /** Stable while the run continues. */
  readonly key: string;
  readonly reason: keyof typeof reasonLabels;
  readonly trace: SimulatedTrace;
  readonly latencyMs: number;
}

const maxSlow = 4;
const maxFailed = 4;

/** Picks a journey's most recent failed requests, its slowest successful requests, and its median request. */
export function pickTraces(traces: readonly SimulatedTrace[], journey: string): readonly PickedTrace[] {
  const ended = traces.flatMap((trace) =>
    trace.journey === journey && trace.endedMs !== null && trace.outcome !== "running"
      ? [{ trace, latencyMs: trace.endedMs - trace.arrivedMs }]
      : [],
  );
  const succeeded = ended
    .filter(({ trace }) => trace.outcome === "completed")
    .sort(descending((item) => item.latencyMs));
  const failed = ended
    .filter(({ trace }) => trace.outcome !== "completed")
    .sort(descending((item) => item.trace.arrivedMs));
  const median = succeeded[Math.floor(succeeded.length / 2)];
  const pick = (reason: PickedTrace["reason"]) => (entry: (typeof ended)[number]) => ({
    ...entry,
    reason,
    key: `${reason} ${entry.trace.arrivedMs} ${entry.latencyMs}`,
  });
  return [
    ...failed.slice(0, maxFailed).map(pick("failed")),
    ...succeeded.slice(0, maxSlow).map(pick("slowest")),
    ...(median === undefined || succeeded.length <= maxSlow ? [] : [pick("median")(median)]),
  ];
}
