import { nonEmpty } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Command, Design, DesignEdge, Scenario, Settings, Table } from "../document.ts";
import { settingsByJourney } from "../edge-settings.ts";
import { isOnCanvas, parseZoneId } from "../ids.ts";
import { removeUnusedImages } from "../images.ts";
import { isPlainRecord } from "../json-value.ts";
import { clearBrokenLinks } from "../optional-links.ts";
import { descendantsOf } from "../queries.ts";
import { mapRecords, omit, rejectUnknownId, withField, without } from "./command-result.ts";
import { retainItems } from "./reparent-item.ts";

interface RemoveItemsArgs {
  /** IDs of nodes, edges, and annotations. */
  readonly ids: readonly string[];
  /** Whether to delete a removed container's contents (the default) or move them to its parent. */
  readonly children?: "remove" | "lift";
}

/**
 * Removes items and cascades to their edges, journeys, scenario effects, and references in edge settings. Surviving
 * children, notes pinned to an explicitly removed node, and arrow ends keep their absolute positions. Entities and
 * endpoints stay, unassigned.
 */
export const removeItems: Command<RemoveItemsArgs> = (design, { ids, children = "remove" }) => {
  const removed = new Set<string>();
  for (const id of ids) {
    if (!isOnCanvas(design, id)) return rejectUnknownId("nodes", id);
    removed.add(id);
    if (children === "remove" && design.nodes.has(id))
      for (const descendant of descendantsOf(design, id)) removed.add(descendant);
  }
  if (removed.size === 0) return succeed(design);
  if (children === "remove") {
    for (const item of design.annotations.values())
      if (removed.has(item.parent ?? "") || isRemovedWithContainer(item.pinnedTo, ids, removed)) removed.add(item.id);
  }
  for (const edge of design.edges.values())
    if (removed.has(edge.source) || removed.has(edge.target)) removed.add(edge.id);
  const removedJourneys = new Set<string>();
  for (const journey of design.journeys.values()) if (removed.has(journey.source)) removedJourneys.add(journey.id);
  const remaining: Design = {
    ...retainItems(design, (id) => !removed.has(id)),
    journeys: without(design.journeys, removedJourneys),
    edges: removeEdgeReferences(without(design.edges, removed), removed, removedJourneys),
    scenarios: withoutEffects(design.scenarios, removed, removedJourneys),
  };
  return succeed(clearBrokenLinks(removeUnusedImages(design, remaining)));
};

/** Returns true if the node is removed only because its container is. */
function isRemovedWithContainer(
  node: string | undefined,
  explicitIds: readonly string[],
  removed: ReadonlySet<string>,
): boolean {
  return node !== undefined && removed.has(node) && !explicitIds.includes(node);
}

/** Removes references to deleted nodes and journeys from edge settings. */
export function removeEdgeReferences(
  edges: Table<DesignEdge>,
  removedNodes: ReadonlySet<string>,
  removedJourneys: ReadonlySet<string>,
): Table<DesignEdge> {
  return mapRecords(edges, (edge) => {
    if (edge.settings === undefined) return edge;
    const settings = removeSettingReferences(edge.settings, removedNodes, removedJourneys);
    return settings === edge.settings ? edge : withField(edge, "settings", nonEmpty(settings));
  });
}

function removeSettingReferences(
  settings: Settings,
  removedNodes: ReadonlySet<string>,
  removedJourneys: ReadonlySet<string>,
): Settings {
  const { of } = settings;
  let changed = settings;
  if (typeof of === "string" && removedNodes.has(of)) changed = omit(changed, "of");
  for (const name of settingsByJourney) {
    const amounts = settings[name];
    if (!isPlainRecord(amounts) || !Object.keys(amounts).some((journey) => removedJourneys.has(journey))) continue;
    const remaining = Object.entries(amounts).filter(([journey]) => !removedJourneys.has(journey));
    changed = { ...changed, [name]: Object.fromEntries(remaining) };
  }
  return changed;
}

export function withoutEffects(
  scenarios: Table<Scenario>,
  removed: ReadonlySet<string>,
  removedJourneys: ReadonlySet<string>,
): Table<Scenario> {
  const result = new Map<string, Scenario>();
  let changed = false;
  for (const [id, scenario] of scenarios) {
    if (scenario.question?.type === "swap" && removed.has(scenario.question.target)) continue;
    const effects = scenario.effects?.filter(
      ({ target = "", journey = "" }) =>
        !removedJourneys.has(journey) && !removed.has(target) && !removed.has(parseZoneId(target)?.region ?? ""),
    );
    const same = effects === undefined || effects.length === scenario.effects?.length;
    if (!same) changed = true;
    // Without a name or an effect, nothing of the question is left.
    if (!same && effects.length === 0 && !scenario.name) continue;
    result.set(id, same ? scenario : { ...scenario, effects });
  }
  return changed || result.size < scenarios.size ? result : scenarios;
}
