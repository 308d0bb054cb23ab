import { routableUsesOf, setJourneyCalls } from "#src/analysis/editing/journeys/toggle-connection.ts";
import { callCountOf } from "#src/analysis/metrics/edge-uses.ts";
import { setEdgeSetting } from "#src/core/design/commands/setting-commands.ts";
import type { DesignEdge, JsonValue } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { journeyName } from "#src/core/design/names.ts";
import { isObject } from "#src/core/util/collections.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";

const labels = {
  calls: {
    uniformNote: "All journeys make the same number of calls.",
    splitLabel: "Set calls by journey",
    mergeLabel: "Use one value",
    title: "Calls per request, by journey",
    emptyPlaceholder: "none",
  },
  work: {
    uniformNote: "Work per call is the same for all journeys.",
    splitLabel: "Set work by journey",
    mergeLabel: "Use one work value",
    title: "Work per call, by journey",
    emptyPlaceholder: "1",
  },
} as const;

interface PerJourneySettingProps {
  readonly edge: DesignEdge;
  readonly setting: keyof typeof labels;
}

/**
 * Edits a connection's call count or relative work per journey. An empty field means no calls, or the default work of
 * 1.
 */
export function PerJourneySetting({ edge, setting }: PerJourneySettingProps) {
  const design = useDesign();
  const { uniformNote, splitLabel, mergeLabel, title, emptyPlaceholder } = labels[setting];
  const session = useSessionCommands();
  const settingValue = edge.settings?.[setting];
  const byJourney = parseAmountsByJourney(settingValue);
  if (design.journeys.size === 0 || (byJourney === null && design.journeys.size < 2)) return null;

  function set(value: JsonValue | undefined, journey = ""): void {
    const error = session.run(
      `Set ${setting} by journey`,
      setEdgeSetting,
      { id: edge.id, key: setting, value },
      `${edge.id} ${setting} ${journey}`,
    );
    if (error !== null) session.notify("problem", error);
  }

  if (byJourney === null) {
    const amount = typeof settingValue === "number" ? settingValue : 1;
    return (
      <div className={styles["bar"]}>
        <span className={styles["quiet"]}>{uniformNote}</span>
        <Button
          size="small"
          onClick={() => set(Object.fromEntries([...design.journeys.keys()].map((id) => [id, amount])))}
        >
          {splitLabel}
        </Button>
      </div>
    );
  }
  // A count that replaces a guess goes into that journey's route, so that the other journeys' counts stay guesses.
  const routed = (setting === "calls" ? routableUsesOf(design, edge) : []).filter(
    ({ isListed }) => isListed || isGuessed(edge, "calls"),
  );
  const amountOf = (id: string): number | null => {
    const use = routed.find(({ journey, isListed }) => journey.id === id && isListed);
    return use === undefined ? (byJourney.get(id) ?? null) : callCountOf(use) || null;
  };
  const setAmount = (journeyId: string, amount: number | null): void => {
    if (routed.some(({ journey }) => journey.id === journeyId)) {
      session.runOrNotify("Set calls by journey", setJourneyCalls, { journeyId, edgeId: edge.id, count: amount ?? 0 });
      return;
    }
    const amounts = new Map(byJourney);
    if (amount === null) amounts.delete(journeyId);
    else amounts.set(journeyId, amount);
    set(Object.fromEntries(amounts), journeyId);
  };
  return (
    <section className={styles["section"]}>
      <div className={styles["bar"]}>
        <h4>{title}</h4>
        <Button size="small" onClick={() => set(undefined)}>
          {mergeLabel}
        </Button>
      </div>
      {[...design.journeys.keys()].map((id) => (
        <FieldScope key={id} value={`${edge.id} ${setting} ${id}`}>
          <FieldRow>
            <NumberField
              label={setting === "work" ? `Work for ${journeyName(design, id)}` : journeyName(design, id)}
              value={amountOf(id)}
              placeholder={emptyPlaceholder}
              min={setting === "work" ? 1e-6 : 0}
              onCommit={(amount) => setAmount(id, amount)}
              onClear={() => setAmount(id, null)}
            />
          </FieldRow>
        </FieldScope>
      ))}
    </section>
  );
}

function parseAmountsByJourney(settingValue: JsonValue | undefined): ReadonlyMap<string, number> | null {
  if (!isObject(settingValue) || Array.isArray(settingValue)) return null;
  const amounts = new Map<string, number>();
  for (const [journey, value] of Object.entries(settingValue))
    if (typeof value === "number") amounts.set(journey, value);
  return amounts;
}
