import type { ReactElement } from "react";
import { capitalize } from "#src/core/util/format.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { levels } from "#src/features/interview/model/questions/question.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { type Area, areaTitles, formatScore } from "#src/features/interview/model/rubric/areas.ts";
import { formatGivenLevel, type GivenLevel, levelEvent } from "#src/features/interview/model/rubric/given-level.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { useLog } from "../interview-context.ts";
import { useDelivery } from "../room/use-delivery.ts";
import styles from "./results-card.module.css";

export function ResultsCard({ areas, partialAreas, basis, givenLevels }: InterviewSummary): ReactElement {
  const { by } = useLog();
  const others = givenLevels.filter((given) => given.by !== by);
  const canRateEstimates = by !== candidate && areas.some(({ id, unassessed }) => id === "estimates" && unassessed > 0);
  return (
    <section className={styles["card"]} aria-label="Results">
      <h2>Results</h2>
      <ul aria-live="polite">
        {areas.map((area) => (
          <AreaResult key={area.id} area={area} isPartial={partialAreas.includes(area.id)} />
        ))}
      </ul>
      <p>{basis}</p>
      {canRateEstimates && <p>To rate an estimate given in chat or aloud, expand Estimates below and click its row.</p>}
      {others.map((given) => (
        <b key={given.by}>{formatGivenLevel(given)}</b>
      ))}
      {by !== candidate && <LevelChoice given={givenLevels.find((given) => given.by === by)} />}
    </section>
  );
}

function AreaResult({ area, isPartial }: { readonly area: Area; readonly isPartial: boolean }): ReactElement {
  const { id, met, total, isSkipped, unassessed } = area;
  const isMeasured = !isSkipped && total > 0;
  return (
    <li data-measured={isMeasured}>
      <h3>{areaTitles[id]}</h3> <strong>{formatScore(area)}</strong>
      <span className={styles["bar"]}>
        {isMeasured && !isPartial && met > 0 && <i style={{ width: `${(100 * met) / total}%` }} />}
      </span>
      {isPartial && <small> Partial: some checks are hidden</small>}
      {isMeasured && unassessed > 0 && <small> {unassessed} not assessed</small>}
    </li>
  );
}

const levelOptions = [
  { value: "none", label: "None" } as const,
  ...levels.map((value) => ({ value, label: capitalize(value) })),
];

const sharingSteps = {
  room: "share the full question or send an export",
  "same-browser": "share feedback or send an export",
  export: "send an export",
} as const;

function LevelChoice({ given }: { readonly given: GivenLevel | undefined }): ReactElement {
  const log = useLog();
  const label = "Your level for the candidate";
  const { route } = useDelivery();
  return (
    <div className={styles["level"]}>
      <span aria-hidden>{label}</span>
      <SegmentedControl
        label={label}
        value={given?.level ?? "none"}
        options={levelOptions}
        onChange={(level) => log.add(levelEvent(level === "none" ? null : level))}
      />
      <small>The candidate sees it once you {sharingSteps[route]}.</small>
    </div>
  );
}
