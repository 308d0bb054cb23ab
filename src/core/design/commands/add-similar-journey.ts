import { succeed } from "#src/core/util/result.ts";
import type { Command, Design, Journey } from "../document.ts";
import { settingsByJourney } from "../edge-settings.ts";
import { isGuessed } from "../guesses.ts";
import { isPlainRecord } from "../json-value.ts";
import { defaultJourneyName } from "../names.ts";
import { addJourney } from "./add-journey.ts";
import { updateJourney } from "./update-journey.ts";

type Operation = NonNullable<Journey["operation"]>;

const operationOf = ({ operation = "read" }: Journey): Operation => operation;

/**
 * Adds a named journey without a rate. It writes if its source already has reads, which is the usual next step. On
 * connections that list their journeys, it follows the most similar journey, so that it starts with a complete path.
 */
export const addSimilarJourney: Command<{ readonly id: string; readonly source: string }> = (
  design,
  { id, source },
) => {
  const siblings = [...design.journeys.values()].filter((journey) => journey.source === source);
  const operation = siblings.some((journey) => operationOf(journey) === "read") ? "write" : "read";
  const name = defaultJourneyName(design, source, operation);
  const added = addJourney(design, { journey: { id, name, source, operation, guessed: {} } });
  const similar = siblings.find((journey) => operationOf(journey) === operation) ?? siblings[0];
  return added.ok && similar !== undefined ? succeed(withSamePath(added.value, id, similar.id)) : added;
};

/** Switches a journey between reading and writing, and updates its name unless the user chose it. */
export const setJourneyOperation: Command<{ readonly journey: Journey; readonly operation: Operation }> = (
  design,
  { journey, operation },
) => {
  const baseName = defaultJourneyName({ ...design, journeys: new Map() }, journey.source, operationOf(journey));
  const isRenamed = operation !== operationOf(journey) && journey.name?.replace(/ \d+$/, "") === baseName;
  const name = isRenamed ? { name: defaultJourneyName(design, journey.source, operation) } : {};
  return updateJourney(design, { journey: { ...journey, ...name, operation } });
};

function withSamePath(design: Design, id: string, similarId: string): Design {
  const edges = new Map(design.edges);
  for (const edge of design.edges.values()) {
    const copied = settingsByJourney.flatMap((key) => {
      const value = edge.settings?.[key];
      if (!isPlainRecord(value) || isGuessed(edge, key) || !Object.hasOwn(value, similarId)) return [];
      return [[key, { ...value, [id]: Number(value[similarId]) }] as const];
    });
    if (copied.length > 0)
      edges.set(edge.id, { ...edge, settings: { ...edge.settings, ...Object.fromEntries(copied) } });
  }
  return { ...design, edges };
}
