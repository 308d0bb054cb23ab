import { type CSSProperties, useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { catalog } from "#library/catalog.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Journey } from "#src/core/design/document.ts";
import { p99SloOf } from "#src/core/design/slo-targets.ts";
import { isRouteGuessed } from "#src/core/editing/journeys/guessed-routes.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { formatNumber } from "#src/core/util/format.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { AddTrafficButton } from "#src/editor/shared/journeys/add-traffic-button.tsx";
import { FirstRateField } from "#src/editor/shared/journeys/first-rate-field.tsx";
import { isHandledByOpenSlice } from "#src/editor/shared/journeys/handled-by-field.tsx";
import { addJourneyFrom, findClient, findLikelySource } from "#src/editor/shared/journeys/journey-actions.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { JourneyRow } from "./journey-row.tsx";
import styles from "./journeys.module.css";

const maxRows = 6;

/** Lists the journeys with their editable rates and SLOs. It doesn't need a report, so it works with hidden metrics. */
export function JourneysSection() {
  const session = useSessionCommands();
  const table = useSession(({ design }) => design.journeys);
  const isIdle = useSession(({ design }) => !hasTraffic(design));
  const guessedIds = useSession(
    useShallow(({ design }: SessionState) => [...design.journeys.keys()].filter((id) => isRouteGuessed(design, id))),
  );
  const isReadOnly = useIsReadOnly();
  const selectedId = useUi(selectedJourneySlice);
  const [addedId, setAddedId] = useState<string | null>(null);
  const [isExpanded, setIsExpanded] = useState(false);
  const [isTypingFirstRate, setIsTypingFirstRate] = useState(false);
  if (addedId !== null && addedId !== selectedId) setAddedId(null);
  const journeys = [...table.values()];
  if (journeys.length === 0 || isTypingFirstRate) {
    return (
      <PaneSection id="journeys">
        <FirstRate onEditingChange={setIsTypingFirstRate} />
      </PaneSection>
    );
  }
  const shown = isExpanded ? journeys : journeys.filter(({ id }, index) => index < maxRows || id === selectedId);
  const add = (): void => {
    const { design } = session.store.getState();
    const source = (table.get(selectedId ?? "") ?? journeys[0])?.source ?? findLikelySource(design, catalog);
    if (source !== null) setAddedId(addJourneyFrom(session, source));
  };
  const widths = columnWidths(shown);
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
        <span className={styles["columnTitles"]} style={widths} aria-hidden="true">
          <span title="Requests per second at peak load (1×)">Rate</span>
          <span title="p99 latency at the current load">p99</span>
          <span title="Target for the p99 latency">SLO</span>
        </span>
      }
    >
      <ul className={styles["journeys"]} style={widths}>
        {shown.map((journey) => (
          <JourneyRow
            key={journey.id}
            journey={journey}
            isSelected={journey.id === selectedId}
            isNew={journey.id === addedId}
            isRouteGuessed={guessedIds.includes(journey.id)}
          />
        ))}
      </ul>
      {guessedIds.length === 0 ? null : (
        <PaneNote>
          {guessedIds.length === 1 ? "1 route is a guess." : `${guessedIds.length} routes are guesses.`}{" "}
          <PaneLink onClick={() => uiStore(session).set(isHandledByOpenSlice, true)}>Choose services</PaneLink>
        </PaneNote>
      )}
      {isIdle ? <PaneNote>Enter a rate to see throughput, latency, and risks.</PaneNote> : null}
      {shown.length < journeys.length ? (
        <PaneLink onClick={() => setIsExpanded(true)}>All {formatNumber(journeys.length)} journeys</PaneLink>
      ) : null}
    </PaneSection>
  );
}

/** The approximate width of a digit or separator in a field, in pixels. */
const charWidth = 7;

/** Widens the fields if their values need it. */
function columnWidths(journeys: readonly Journey[]): CSSProperties {
  const width = (values: readonly (number | null | undefined)[], padding: number, min: number): string => {
    const chars = maxOf(values, (value) => formatNumber(value ?? 0, { digits: 12 }).length);
    return `${Math.max(min, padding + charWidth * Math.min(chars, 10))}px`;
  };
  const rates = journeys.map(({ users, ratePerSecond }) => users ?? ratePerSecond);
  return {
    "--rate-width": width(rates, 50, 92),
    "--slo-width": width(journeys.map(p99SloOf), 36, 64),
  } as CSSProperties;
}

/** The Journeys section of a design without journeys. It asks for a request rate, or first for a client. */
function FirstRate({ onEditingChange }: { readonly onEditingChange: (isEditing: boolean) => void }) {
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
          <FirstRateField source={source} onEditingChange={onEditingChange} />
          <PaneNote>Enter the peak rate to see throughput, latency, and risks.</PaneNote>
        </>
      )}
    </div>
  );
}
