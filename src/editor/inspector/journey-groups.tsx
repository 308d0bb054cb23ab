import { Plus, Trash2 } from "lucide-react";
import { useContext } from "react";
import type { LatencyTarget, Quota } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { capitalize, formatDurationMs, formatNumber } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { ArrivalPattern, arrivalPatternLabels } from "./arrival-pattern.tsx";
import { InspectorGroup } from "./inspector-group.tsx";
import styles from "./journey-inspector.module.css";
import type { JourneyEditor } from "./use-journey-editor.ts";

interface GroupProps {
  readonly editor: JourneyEditor;
}

/** A journey's less common settings, in folded groups. */
export function JourneyGroups({ editor }: GroupProps) {
  const { users, arrivals, latencyTargets = [], consistency, priority = "normal", quota } = editor.journey;
  const slos = latencyTargets.map(({ percentile, ms }) => `p${formatNumber(percentile)} ${formatDurationMs(ms)}`);
  return (
    <>
      <InspectorGroup
        title="Workload"
        summary={users === undefined ? arrivalPatternLabels[arrivals?.pattern ?? "poisson"] : "Fixed number of users"}
      >
        <WorkloadFields editor={editor} />
      </InspectorGroup>
      <InspectorGroup
        title="Latency SLOs by percentile"
        summary={slos.join(", ") || "None"}
        isEmpty={slos.length === 0}
      >
        <LatencySloFields editor={editor} />
      </InspectorGroup>
      <InspectorGroup
        title="Consistency"
        summary={capitalize(consistency ?? "not set")}
        isEmpty={consistency === undefined}
      >
        <SelectField
          label="Consistency"
          hideLabel
          value={consistency ?? ""}
          options={labeledOptions({
            "": "Not set: assumes eventual",
            eventual: "Eventual: reads can be briefly stale",
            "read-your-writes": "Read-your-writes: users see their own changes",
            strong: "Strong: reads return the latest write",
          })}
          onChange={(selected) => editor.change("consistency", { consistency: selected || undefined })}
        />
      </InspectorGroup>
      <InspectorGroup
        title="Priority and rate limit"
        summary={`${capitalize(priority)}, ${quota === undefined ? "no limit" : "limited per user"}`}
      >
        <SelectField
          label="Priority"
          hint="Applies only to components that use priority scheduling."
          value={priority}
          options={labeledOptions({
            critical: "Critical: served first",
            high: "High",
            normal: "Normal",
            low: "Low: served last, dropped first",
          })}
          onChange={(selected) => editor.change("priority", { priority: selected === "normal" ? undefined : selected })}
        />
        {users === undefined || quota !== undefined ? (
          <QuotaFields quota={quota} onWrite={(changed) => editor.write("per-user rate limit", { quota: changed })} />
        ) : null}
      </InspectorGroup>
    </>
  );
}

/** The patches that switch between a request rate (open workload) and a fixed number of users (closed workload). */
const workloads = {
  rate: { users: undefined, thinkTimeMs: undefined },
  users: { ratePerSecond: undefined, arrivals: undefined, ranges: undefined, users: 100, thinkTimeMs: 5000 },
} as const;

function WorkloadFields({ editor: { journey, change, write } }: GroupProps) {
  const isClosed = journey.users !== undefined;
  return (
    <>
      <SelectField
        label="Workload model"
        value={isClosed ? "users" : "rate"}
        options={labeledOptions({ rate: "Open: arrival rate", users: "Closed: users with think time" })}
        hint={
          isClosed
            ? "Each user waits for a response and pauses before the next request, so higher latency lowers the rate. The load slider scales the user count."
            : "The mean arrival rate doesn't depend on latency. The load slider scales it."
        }
        onChange={(model) => change("workload model", workloads[model])}
      />
      {isClosed ? null : (
        <ArrivalPattern
          arrivals={journey.arrivals}
          onChange={(arrivals) => change("arrival pattern", { arrivals })}
          onWrite={(arrivals) => write("arrival pattern", { arrivals })}
        />
      )}
    </>
  );
}

/** Percentiles for new SLOs. The first that's unused applies. */
const commonPercentiles = [99, 95, 50, 99.9, 90];

function LatencySloFields({ editor: { journey, change, write } }: GroupProps) {
  const scope = useContext(FieldScope);
  const targets = journey.latencyTargets ?? [];
  const writeTarget = (index: number, patch: Partial<LatencyTarget>): string | null =>
    write("latency SLOs", {
      latencyTargets: targets.map((target, at) => (at === index ? { ...target, ...patch } : target)),
    });
  const unused = commonPercentiles.find((common) => targets.every(({ percentile }) => percentile !== common)) ?? 99;
  return (
    <>
      {targets.map((target, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: latency SLOs have no ID.
        <div key={index} className={styles["slo"]}>
          <FieldScope value={`${scope} target ${index}`}>
            <NumberField
              label="Percentile"
              measure="percentile"
              min={0}
              max={100}
              value={target.percentile}
              onCommit={(percentile) => writeTarget(index, { percentile })}
            />
            <NumberField
              label="Max latency"
              unit="ms"
              min={0}
              value={target.ms}
              onCommit={(ms) => writeTarget(index, { ms })}
            />
          </FieldScope>
          <IconButton
            label={`Remove the p${formatNumber(target.percentile)} latency SLO`}
            icon={<Trash2 size={14} />}
            onClick={() => {
              const rest = targets.filter((_, at) => at !== index);
              change("latency SLOs", { latencyTargets: rest.length === 0 ? undefined : rest });
            }}
          />
        </div>
      ))}
      <div>
        <Button
          size="small"
          icon={<Plus size={14} />}
          onClick={() => change("latency SLOs", { latencyTargets: [...targets, { percentile: unused, ms: 200 }] })}
        >
          Add latency SLO
        </Button>
      </div>
    </>
  );
}

interface QuotaFieldsProps {
  readonly quota: Quota | undefined;
  /** Pass undefined to remove the quota. Returns an error message, or null on success. */
  readonly onWrite: (quota: Quota | undefined) => string | null;
}

const initialQuota: Quota = { requests: 100, windowMs: 60_000, users: 10_000 };
const countFieldProps = { integer: true, min: 1, max: limits.quotaCount } as const;

/** Edits a journey's per-user rate limit. To model user tiers, use one journey per tier. */
function QuotaFields({ quota, onWrite }: QuotaFieldsProps) {
  return (
    <>
      <SwitchField
        label="Per-user rate limit"
        hint={quota === undefined ? undefined : "Enforced by the first gateway or rate limiter on the path."}
        checked={quota !== undefined}
        onChange={(isLimited) => onWrite(isLimited ? initialQuota : undefined)}
      />
      {quota === undefined ? null : (
        <div className={styles["pair"]}>
          <NumberField
            {...countFieldProps}
            label="Requests per user"
            value={quota.requests}
            onCommit={(requests) => onWrite({ ...quota, requests })}
          />
          <NumberField
            label="Window"
            unit="s"
            min={0}
            value={quota.windowMs / 1000}
            onCommit={(seconds) => onWrite({ ...quota, windowMs: seconds * 1000 })}
          />
          <NumberField
            {...countFieldProps}
            label="Number of users"
            value={quota.users}
            onCommit={(users) => onWrite({ ...quota, users })}
          />
          <NumberField
            label="User skew"
            hint="At 0, all users send equally. At 1, the 10th busiest user sends 10% as much as the busiest."
            min={0}
            value={quota.skew ?? 0}
            onCommit={(skew) => onWrite({ ...quota, skew })}
          />
        </div>
      )}
    </>
  );
}
