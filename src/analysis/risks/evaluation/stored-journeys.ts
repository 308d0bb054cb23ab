import type { DesignFacts, JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Settings } from "#src/core/design/document.ts";
import { settingsByJourney } from "#src/core/design/edge-settings.ts";
import { journeyIdOf, parseRowId } from "#src/core/design/ids.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { sumOutcomes } from "#src/core/engine/model/journey-outcome.ts";
import type { OutageImpact } from "#src/core/results/finding.ts";
import { definedFields, descending, findById, keyBy, sumBy, unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { FoundRisk } from "./set-risks.ts";

/** Rules see rows, but a risk's key, outage, and fix refer to the journeys that the design stores. */
export function withStoredJourneys(design: DesignFacts, risk: FoundRisk): FoundRisk {
  if (!design.journeys.some(isRow)) return risk;
  const { at, fix, singlePointOfFailure, outageUnderLoad } = risk;
  return {
    ...risk,
    at: at.flatMap((id) => storedIds(design, id)),
    fix: fix && { ...fix, edit: storedEdit(fix.edit) },
    ...definedFields({
      singlePointOfFailure: singlePointOfFailure && storedOutage(design, singlePointOfFailure),
      outageUnderLoad: outageUnderLoad && storedOutage(design, outageUnderLoad),
    }),
  };
}

const isRow = ({ id, total }: JourneyFacts): boolean => id !== total.id;

function rowsOf({ journeys }: DesignFacts, journeyId: string): readonly JourneyFacts[] {
  return journeys.filter(({ total }) => total.id === journeyId);
}

/** A journey's first row has the journey's key, under which its risk may be accepted. The others add their service. */
function storedIds(design: DesignFacts, id: string): readonly string[] {
  if (itemById(design.journeys, id) === undefined) return [id];
  const { journeyId, serviceId } = parseRowId(id);
  const [first] = rowsOf(design, journeyId);
  return serviceId === null || first?.id === id ? [journeyId] : [journeyId, serviceId];
}

function storedOutage(design: DesignFacts, outage: OutageImpact): OutageImpact {
  const journeyIds = unique(outage.journeys.map(({ id }) => journeyIdOf(id)));
  const journeys = journeyIds.map((id) => findById(outage.journeys, id) ?? addUpRows(design, outage, id));
  return { ...outage, journeys: journeys.sort(descending(({ errorRate }) => errorRate)) };
}

function addUpRows(design: DesignFacts, outage: OutageImpact, id: string): OutageImpact["journeys"][number] {
  const rows = rowsOf(design, id).map((usual) => ({ usual, during: findById(outage.journeys, usual.id) }));
  const offered = sumBy(rows, ({ usual }) => usual.offeredPerSecond);
  const harmed = sumBy(rows, ({ usual, during }) => usual.offeredPerSecond * (during?.errorRate ?? 0));
  const isSolved = rows.some(({ during }) => during?.outcome !== undefined);
  const outcome = sumOutcomes(rows.map(({ usual, during }) => during?.outcome ?? usual.outcome));
  return { id, errorRate: harmed / offered, ...(isSolved && { outcome }) };
}

/** The rows of a journey share its route and its connection settings, so a fix gives them all the same values. */
function storedEdit(edit: DesignEdit): DesignEdit {
  const newEdges = edit.newEdges?.map((edge) => ({
    ...edge,
    ...(edge.settings && { settings: storedSettings(edge.settings) }),
  }));
  const routes = edit.routeCalls?.map((route) => ({ ...route, journey: journeyIdOf(route.journey) }));
  const routeCalls = routes && [...keyBy(routes, ({ journey, caller }) => `${journey} ${caller}`).values()];
  return { ...edit, ...definedFields({ newEdges, routeCalls }) };
}

function storedSettings(settings: Settings): Settings {
  const byJourney = settingsByJourney.flatMap((key) => {
    const values = settings[key];
    if (!isPlainRecord(values)) return [];
    const entries = Object.entries(values).map(([id, value]) => [journeyIdOf(id), value]);
    return [[key, Object.fromEntries(entries)]];
  });
  return { ...settings, ...Object.fromEntries(byJourney) };
}
