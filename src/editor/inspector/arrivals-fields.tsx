import type { Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import styles from "./inspector.module.css";

/** A partial update of a journey. An undefined value removes the field. */
export type JourneyPatch = { readonly [Key in keyof Journey]?: Journey[Key] | undefined };

interface ArrivalsFieldsProps {
  readonly journey: Journey;
  /** The rate derived from the requirements, or null if they don't define one. */
  readonly derivedRate: number | null;
  readonly onChange: (field: string, patch: JourneyPatch) => void;
  /** Commits a typed value. Returns an error message, or null on success. */
  readonly onWrite: (field: string, patch: JourneyPatch) => string | null;
}

/** Initial values when a journey switches from a request rate to a fixed number of users. */
const initialUsers = 100;
const initialThinkTimeMs = 5000;

/**
 * Edits a journey's traffic: either a request rate (open workload) or a fixed number of users who pause between
 * requests (closed workload).
 */
export function ArrivalsFields({ journey, derivedRate, onChange, onWrite }: ArrivalsFieldsProps) {
  const isClosed = journey.users !== undefined;
  const isRecorded = journey.arrivals?.pattern === "trace";
  return (
    <>
      <SelectField
        label="Workload model"
        value={isClosed ? "users" : "rate"}
        options={[
          { value: "rate", label: "Open: arrival rate" },
          { value: "users", label: "Closed: users with think time" },
        ]}
        hint={
          isClosed
            ? "Each user waits for a response and pauses before the next request, so higher latency lowers the rate. The load slider scales the user count."
            : "The mean arrival rate doesn't depend on latency. The load slider scales it."
        }
        onChange={(kind) =>
          onChange(
            "workload model",
            kind === "users"
              ? {
                  ratePerSecond: undefined,
                  arrivals: undefined,
                  ranges: undefined,
                  users: initialUsers,
                  thinkTimeMs: initialThinkTimeMs,
                }
              : { users: undefined, thinkTimeMs: undefined },
          )
        }
      />
      <div className={styles["pair"]}>
        {isClosed ? (
          <>
            <NumberField
              label="Users at peak load"
              integer
              min={1}
              max={limits.users}
              value={journey.users ?? null}
              onCommit={(users) => onWrite("user count", { users })}
            />
            <NumberField
              label="Think time"
              unit="ms"
              min={0}
              value={journey.thinkTimeMs ?? null}
              placeholder="0"
              onCommit={(thinkTimeMs) => onWrite("think time", { thinkTimeMs })}
              onClear={() => onWrite("think time", { thinkTimeMs: undefined })}
            />
          </>
        ) : isRecorded ? null : (
          <NumberField
            label="Peak rate"
            hint={isGuessed(journey, "ratePerSecond") ? "Guessed from the total rate" : undefined}
            unit="/s"
            min={0}
            value={journey.ratePerSecond ?? null}
            placeholder={derivedRate === null ? "0" : `${formatNumber(derivedRate)} from requirements`}
            onCommit={(ratePerSecond) => onWrite("rate", { ratePerSecond })}
            onClear={() => onWrite("rate", { ratePerSecond: undefined })}
          />
        )}
      </div>
    </>
  );
}
