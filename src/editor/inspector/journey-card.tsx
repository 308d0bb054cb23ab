import { ChevronRight, Plus, Trash2 } from "lucide-react";
import { useState } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { requiredRates } from "#src/core/compile/requirement-estimates.ts";
import { removeJourney } from "#src/core/design/commands/remove-journey.ts";
import { setRange } from "#src/core/design/commands/set-range.ts";
import { updateJourney } from "#src/core/design/commands/update-journey.ts";
import type { Design, Journey, LatencyTarget } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { formatNumber, formatRate } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/field-store.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { ArrivalPattern } from "./arrival-pattern.tsx";
import { ArrivalsFields, type JourneyPatch } from "./arrivals-fields.tsx";
import styles from "./inspector.module.css";
import { QuotaFields } from "./quota-fields.tsx";
import { RangeEditor } from "./range-editor.tsx";
import { RateLink } from "./requirement-linked-rates.tsx";
import { useRejectedEdit } from "./use-rejected-edit.ts";

interface JourneyCardProps {
  readonly design: Design;
  readonly journey: Journey;
}

export function JourneyCard({ design, journey }: JourneyCardProps) {
  const session = useSessionCommands();
  const [isOpen, setOpen] = useState(design.journeys.size === 1);
  const { rejectedEdit, attempt, revert } = useRejectedEdit<Journey>(journey);
  const displayedJourney = rejectedEdit?.value ?? journey;
  const displayName = journey.name ?? journey.id;
  const fieldScope = `journey ${journey.id}`;
  const targets = displayedJourney.latencyTargets ?? [];
  const derivedRate = requiredRates(design.requirements) === null ? null : journeyRatePerSecond(design, journey);

  /** Updates the journey. An undefined value removes the field. */
  function change(field: string, patch: JourneyPatch): void {
    const next = applyJourneyPatch(displayedJourney, patch);
    attempt(next, () =>
      session.run(`Change ${field} of ${displayName}`, updateJourney, { journey: next }, `${journey.id} ${field}`),
    );
  }

  /** Like `change`, but returns the error, so that the input can keep the rejected text and show the reason. */
  function write(field: string, patch: JourneyPatch): string | null {
    return session.run(`Change ${field} of ${displayName}`, updateJourney, {
      journey: applyJourneyPatch(displayedJourney, patch),
    });
  }

  function writeTarget(index: number, patch: Partial<LatencyTarget>): string | null {
    return write("latency SLOs", {
      latencyTargets: targets.map((target, at) => (at === index ? { ...target, ...patch } : target)),
    });
  }

  const body = (
    <div className={styles["cardBody"]}>
      <div className={styles["target"]} data-layout="name">
        <TextField
          label="Name"
          value={displayedJourney.name ?? ""}
          placeholder={journey.id}
          onCommit={(name) => write("name", { name: name.trim() === "" ? undefined : name })}
        />
        <IconButton
          label={`Remove ${displayName}`}
          icon={<Trash2 size={14} />}
          onClick={() => {
            const error = session.run(`Remove ${displayName}`, removeJourney, { id: journey.id });
            if (error !== null) session.notify("problem", error);
          }}
        />
      </div>
      <div className={styles["pair"]}>
        <SelectField
          label="Source"
          value={displayedJourney.source}
          options={[...design.nodes.values()]
            .filter((node) => catalog.get(node.kind)?.isContainer === false)
            .map((node) => ({ value: node.id, label: node.name ?? node.id }))}
          onChange={(source) => change("source", { source })}
        />
        <SelectField
          label="Operation"
          hint={isGuessed(journey, "operation") ? "Guessed" : undefined}
          value={displayedJourney.operation ?? "read"}
          options={[
            { value: "read", label: "Read" },
            { value: "write", label: "Write" },
          ]}
          onChange={(operation) => change("operation", { operation })}
        />
        <NumberField
          label="Availability SLO"
          unit="%"
          min={0}
          max={100}
          value={
            displayedJourney.availabilityTarget === undefined
              ? null
              : Number((displayedJourney.availabilityTarget * 100).toPrecision(12))
          }
          placeholder="none"
          onCommit={(percent) =>
            write("availability SLO", { availabilityTarget: Number((percent / 100).toPrecision(12)) })
          }
          onClear={() => write("availability SLO", { availabilityTarget: undefined })}
        />
      </div>
      <ArrivalsFields journey={displayedJourney} derivedRate={derivedRate} onChange={change} onWrite={write} />
      <RateLink design={design} journey={journey} />
      {displayedJourney.users === undefined && displayedJourney.arrivals?.pattern !== "trace" ? (
        <div>
          <RangeEditor
            title="Peak rate"
            unit="per second"
            integer={false}
            likely={displayedJourney.ratePerSecond ?? null}
            range={journey.ranges?.ratePerSecond}
            variant="text"
            onChange={(range) =>
              session.run(
                `Set rate range of ${displayName}`,
                setRange,
                { of: "journeys", id: journey.id, key: "ratePerSecond", range, kinds: kindDirectory },
                `${journey.id} rate range`,
              )
            }
          />
        </div>
      ) : null}
      {displayedJourney.users === undefined ? (
        <ArrivalPattern
          arrivals={displayedJourney.arrivals}
          onChange={(arrivals) => change("arrival pattern", { arrivals })}
          onWrite={(arrivals) => write("arrival pattern", { arrivals })}
        />
      ) : null}
      <SelectField
        label="Consistency"
        value={displayedJourney.consistency ?? "eventual"}
        options={[
          { value: "eventual", label: "Eventual: reads can be briefly stale" },
          { value: "read-your-writes", label: "Read-your-writes: users see their own changes" },
          { value: "strong", label: "Strong: reads return the latest write" },
        ]}
        onChange={(consistency) => change("consistency", { consistency })}
      />
      {design.journeys.size > 1 || displayedJourney.priority !== undefined ? (
        <SelectField
          label="Priority"
          hint={
            displayedJourney.priority === undefined
              ? undefined
              : "Applies only to components that use priority scheduling."
          }
          value={displayedJourney.priority ?? "normal"}
          options={[
            { value: "critical", label: "Critical: served first" },
            { value: "high", label: "High" },
            { value: "normal", label: "Normal" },
            { value: "low", label: "Low: served last, dropped first" },
          ]}
          onChange={(priority) => change("priority", { priority: priority === "normal" ? undefined : priority })}
        />
      ) : null}
      {displayedJourney.users === undefined || displayedJourney.quota !== undefined ? (
        <QuotaFields quota={displayedJourney.quota} onWrite={(quota) => write("per-user rate limit", { quota })} />
      ) : null}
      {targets.map((target, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: latency SLOs have no ID.
        <div key={index} className={styles["target"]}>
          <FieldScope value={`${fieldScope} target ${index}`}>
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
      {rejectedEdit === null ? null : (
        <p className={styles["refused"]} role="alert">
          {rejectedEdit.reason}{" "}
          <Button size="small" onClick={revert}>
            Revert
          </Button>
        </p>
      )}
      <div>
        <Button
          size="small"
          variant="quiet"
          icon={<Plus size={14} />}
          onClick={() => change("latency SLOs", { latencyTargets: [...targets, { percentile: 99, ms: 200 }] })}
        >
          Add latency SLO
        </Button>
      </div>
    </div>
  );
  return (
    <article className={styles["card"]} aria-label={displayName}>
      <button type="button" className={styles["cardHead"]} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <ChevronRight size={14} className={styles["chevron"]} aria-hidden="true" />
        <strong>{displayName}</strong>
        <span className={styles["quiet"]}>
          {journey.operation ?? "read"}, {formatWorkload(design, journey)}
          {isGuessed(journey, "operation") ? " (guessed)" : null}
        </span>
      </button>
      {isOpen ? <FieldScope value={fieldScope}>{body}</FieldScope> : null}
    </article>
  );
}

function formatWorkload(design: Design, journey: Journey): string {
  const { users } = journey;
  if (users === undefined) return formatRate(journeyRatePerSecond(design, journey));
  return users === 1 ? "1 user" : `${formatNumber(users)} users`;
}

function applyJourneyPatch(journey: Journey, patch: JourneyPatch): Journey {
  const { name, operation, ratePerSecond, users, thinkTimeMs, arrivals, ...rest } = { ...journey, ...patch };
  const { latencyTargets, availabilityTarget, consistency, priority, quota, ranges, guessed, ...required } = rest;
  return {
    ...required,
    id: journey.id,
    source: patch.source ?? journey.source,
    ...(guessed === undefined ? {} : { guessed }),
    ...(name === undefined ? {} : { name }),
    ...(operation === undefined ? {} : { operation }),
    ...(ratePerSecond === undefined ? {} : { ratePerSecond }),
    ...(users === undefined ? {} : { users }),
    ...(thinkTimeMs === undefined ? {} : { thinkTimeMs }),
    ...(arrivals === undefined ? {} : { arrivals }),
    ...(latencyTargets === undefined ? {} : { latencyTargets }),
    ...(availabilityTarget === undefined ? {} : { availabilityTarget }),
    ...(consistency === undefined ? {} : { consistency }),
    ...(priority === undefined ? {} : { priority }),
    ...(quota === undefined ? {} : { quota }),
    ...(ranges === undefined ? {} : { ranges }),
  };
}
