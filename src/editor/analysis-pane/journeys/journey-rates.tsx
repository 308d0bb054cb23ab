import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { updateJourney } from "#src/core/design/commands/update-journey.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { formatDurationMs, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/field-store.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import styles from "../tabs.module.css";

const maxJourneys = 6;

/** Lists each journey with its SLOs and an editable request rate. */
export function JourneyRates({ design }: { readonly design: Design }) {
  const journeys = [...design.journeys.values()];
  return (
    <>
      <ul className={styles["rates"]}>
        {journeys.slice(0, maxJourneys).map((journey) => (
          <li key={journey.id}>
            <span>
              {journeyName(design, journey.id)}
              <small>
                {[
                  `from ${nodeName(design, journey.source)}`,
                  ...formatSlos(journey),
                  ...(isGuessed(journey, "ratePerSecond") ? ["guessed split"] : []),
                ].join(", ")}
              </small>
            </span>
            <FieldScope value={`journey ${journey.id}`}>
              <JourneyTrafficField design={design} journey={journey} />
            </FieldScope>
          </li>
        ))}
      </ul>
      {journeys.length > maxJourneys ? (
        <p className={styles["quiet"]}>{journeys.length - maxJourneys} more not shown.</p>
      ) : null}
    </>
  );
}

function JourneyTrafficField({ design, journey }: { readonly design: Design; readonly journey: Journey }) {
  const { run } = useSessionCommands();
  const name = journeyName(design, journey.id);
  const change = (field: string, next: Journey) => run(`Change ${field} of ${name}`, updateJourney, { journey: next });
  if (journey.users !== undefined) {
    return (
      <NumberField
        label={`Users of ${name}`}
        hideLabel
        integer
        min={1}
        max={limits.users}
        value={journey.users}
        onCommit={(users) => change("user count", { ...journey, users })}
      />
    );
  }
  // The rate isn't editable if it comes from a replayed trace.
  if (journey.arrivals?.pattern === "trace") return <span>from trace</span>;
  const { ratePerSecond, ...others } = journey;
  return (
    <NumberField
      label={`Rate of ${name}`}
      hideLabel
      unit="/s"
      min={0}
      value={ratePerSecond ?? null}
      placeholder={formatNumber(journeyRatePerSecond(design, journey))}
      onCommit={(rate) => change("rate", { ...journey, ratePerSecond: rate })}
      onClear={() => change("rate", others)}
    />
  );
}

function formatSlos({ latencyTargets = [], availabilityTarget }: Journey): readonly string[] {
  return [
    ...latencyTargets.map(({ percentile, ms }) => `p${formatNumber(percentile)} within ${formatDurationMs(ms)}`),
    ...(availabilityTarget === undefined ? [] : [`${formatPercent(availabilityTarget)} availability`]),
  ];
}
