import { useState } from "react";
import { catalog } from "#library/catalog.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { AddTrafficButton } from "#src/editor/shared/journeys/add-traffic-button.tsx";
import { FirstRateField } from "#src/editor/shared/journeys/first-rate-field.tsx";
import { addJourneyFrom, findClient, findLikelySource } from "#src/editor/shared/journeys/journey-actions.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { JourneyRow } from "./journey-row.tsx";
import styles from "./journeys.module.css";

const maxRows = 6;

/** Lists the journeys with their rate and p99. It doesn't need a report, so it works with hidden metrics. */
export function JourneysSection() {
  const session = useSessionCommands();
  const table = useSession(({ design }) => design.journeys);
  const isIdle = useSession(({ design }) => !hasTraffic(design));
  const isReadOnly = useIsReadOnly();
  const selectedId = useUi(selectedJourneySlice);
  const [addedId, setAddedId] = useState<string | null>(null);
  const [isExpanded, setIsExpanded] = useState(false);
  if (addedId !== null && addedId !== selectedId) setAddedId(null);
  const journeys = [...table.values()];
  if (journeys.length === 0) {
    return (
      <PaneSection id="journeys">
        <FirstRate />
      </PaneSection>
    );
  }
  const shown = isExpanded ? journeys : journeys.filter(({ id }, index) => index < maxRows || id === selectedId);
  const add = (): void => {
    const design = session.getDesign();
    const source = (table.get(selectedId ?? "") ?? journeys[0])?.source ?? findLikelySource(design, catalog);
    if (source !== null) setAddedId(addJourneyFrom(session, source));
  };
  return (
    <PaneSection
      id="journeys"
      action={
        isReadOnly ? null : (
          <PaneLink aria-label="Add journey" onClick={add}>
            + Add
          </PaneLink>
        )
      }
      aside={
        <span className={styles["columnTitle"]} aria-hidden="true">
          p99
        </span>
      }
    >
      <ul className={styles["journeys"]}>
        {shown.map((journey) => (
          <JourneyRow
            key={journey.id}
            journey={journey}
            isSelected={journey.id === selectedId}
            isNew={journey.id === addedId}
          />
        ))}
      </ul>
      {isIdle ? <PaneNote>Select a journey, and enter its rate.</PaneNote> : null}
      {shown.length < journeys.length ? (
        <PaneLink onClick={() => setIsExpanded(true)}>All {formatNumber(journeys.length)} journeys</PaneLink>
      ) : null}
    </PaneSection>
  );
}

/** The Journeys section of a design without journeys. It asks for a request rate, or first for a client. */
function FirstRate() {
  const source = useSession(({ design }) => findClient(design));
  if (useIsReadOnly()) return <PaneNote>This design has no request rate.</PaneNote>;
  return (
    <div className={styles["firstRate"]}>
      {source === null ? (
        <>
          <PaneNote>A journey is a request flow that starts at a client. Add a client to see metrics.</PaneNote>
          <AddTrafficButton />
        </>
      ) : (
        <>
          <FirstRateField source={source} />
          <PaneNote>Enter the peak rate to see throughput, latency, and risks.</PaneNote>
        </>
      )}
    </div>
  );
}
