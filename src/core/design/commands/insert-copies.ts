import { idsOf, nonEmpty } from "#src/core/util/collections.ts";
import type { Annotation, Command, Design, DesignNode, JsonValue, Position } from "../document.ts";
import { settingsByJourney } from "../edge-settings.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { edgesAmong, expandSelection, type Fragment, recordsOwnedBy } from "../fragment.ts";
import { translate, zeroPoint } from "../geometry/box.ts";
import { isOnCanvas, isValidId } from "../ids.ts";
import { mergeImages } from "../images.ts";
import { isPlainRecord } from "../json-value.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { limits } from "../limits.ts";
import { numberDuplicateNames } from "../names.ts";
import { pruneLink } from "../prune-views.ts";
import { anchorIdOf } from "../queries.ts";
import { applyIfValid, checkContainer, put, rejectUnknownId, withField } from "./command-result.ts";
import {
  pasteEntitiesAndEndpoints,
  pasteRoutes,
  withJourneySettings,
  withPastedRates,
  withScenarios,
} from "./paste-references.ts";
import { growAncestors } from "./update-containment.ts";

/** Returns an ID that isn't in the design or in `reserved`. Typically, this is `nextId` bound to the design. */
type IdGenerator = (prefix: string, reserved: ReadonlySet<string>) => string;

/**
 * Appends duplicates of the copied records, with new IDs. An item whose container is also duplicated stays inside the
 * duplicate. Other items shift by `offset` and move into `parent`, or keep their container if `parent` is undefined.
 *
 * An edge keeps a per-journey setting only if that journey is copied or in the design. It keeps its cache reference
 * (`of`) only if that cache is also duplicated.
 */
function insertCopies(
  design: Design,
  source: Fragment,
  newId: IdGenerator,
  offset: Position,
  parent: string | null | undefined,
  errors: ValidationErrorList,
): Design {
  const { journeys: sourceJourneys = [] } = source;
  for (const table of ["nodes", "edges", "annotations", "journeys"] as const) {
    const addedCount = source[table]?.length ?? 0;
    const total = design[table].size + addedCount;
    if (total <= limits[table]) continue;
    const message = `Adding ${addedCount} would bring "${table}" to ${total} records.`;
    errors.add({ code: "too-large", path: [table], message, expected: `at most ${limits[table]}` });
  }
  const mergedImages = mergeImages(design, source.images ?? []);
  if (!mergedImages.ok) errors.add(mergedImages.error);
  if (errors.all.length > 0 || !mergedImages.ok) return design;

  const reserved = new Set<string>();
  // Reuse an ID if it's free, so that accepted risks still refer to the item after cut and paste.
  const idFor = (id: string) => (newId(id, reserved) === id ? id : newId(id.replace(/-\d+$/, ""), reserved));
  const newIds = new Map<string, string>();
  for (const item of [...source.nodes, ...source.edges, ...source.annotations]) {
    const id = idFor(item.id);
    if (!isValidId(id) || isOnCanvas(design, id) || reserved.has(id))
      throw new Error(`The ID generator returned an invalid or duplicate ID: ${id}`);
    reserved.add(id);
    newIds.set(item.id, id);
  }
  const mapId = (id: string) => newIds.get(id) ?? id;
  const placeDuplicate = <Item extends DesignNode | Annotation>(item: Item): Item => {
    const newParentId = newIds.get(anchorIdOf(item) ?? "");
    const duplicate: Item & { id: string; parent?: string; pinnedTo?: string; position?: Position } = {
      ...pruneLink(design, item),
      id: mapId(item.id),
    };
    if (newParentId !== undefined) {
      if (duplicate.pinnedTo === undefined) duplicate.parent = newParentId;
      else duplicate.pinnedTo = newParentId;
      return duplicate;
    }
    const position = item.position ?? ("ends" in item ? zeroPoint : undefined);
    if (parent === null) delete duplicate.parent;
    if (typeof parent === "string") duplicate.parent = parent;
    if (position !== undefined) duplicate.position = translate(position, offset);
    return duplicate;
  };
  const remapArrowEnds = (arrow: Annotation): Annotation =>
    arrow.ends === undefined
      ? arrow
      : { ...arrow, ends: arrow.ends.map((end) => ("at" in end ? { at: mapId(end.at) } : end)) };
  const remapImage = <Item extends DesignNode | Annotation>(item: Item): Item =>
    item.image === undefined ? item : { ...item, image: mergedImages.ids.get(item.image) ?? item.image };
  const reserveId = (id: string) => {
    const reservedId = idFor(id);
    reserved.add(reservedId);
    return reservedId;
  };
  const newJourneyIds = new Map<string, string>();
  let { journeys } = design;
  for (const journey of sourceJourneys) {
    const id = reserveId(journey.id);
    newJourneyIds.set(journey.id, id);
    journeys = put(journeys, { ...withPastedRates(design, journey, newIds), id, source: mapId(journey.source) });
  }
  const nodes = new Map(design.nodes);
  const edges = withJourneySettings(design.edges, source.journeyEdges ?? [], newJourneyIds);
  const annotations = new Map(design.annotations);
  for (const node of source.nodes) nodes.set(mapId(node.id), placeDuplicate(remapImage(node)));
  for (const annotation of source.annotations) {
    annotations.set(mapId(annotation.id), placeDuplicate(remapImage(remapArrowEnds(annotation))));
  }
  for (const edge of source.edges) {
    const moved = { ...edge, id: mapId(edge.id), source: mapId(edge.source), target: mapId(edge.target) };
    const duplicate = withField(
      moved,
      "groupEnds",
      nonEmpty(edge.groupEnds?.flatMap((id) => newIds.get(id) ?? []) ?? []),
    );
    const settings = Object.entries(edge.settings ?? {}).flatMap(([key, value]): [string, JsonValue][] => {
      if (key === "of" && typeof value === "string") {
        const cache = newIds.get(value);
        return cache === undefined ? [] : [[key, cache]];
      }
      if (!settingsByJourney.includes(key) || !isPlainRecord(value)) return [[key, value]];
      const entries = Object.entries(value).flatMap(([journey, calls]): [string, JsonValue][] => {
        const id = newJourneyIds.get(journey) ?? journey;
        return journeys.has(id) ? [[id, calls]] : [];
      });
      return entries.length === 0 ? [] : [[key, Object.fromEntries(entries)]];
    });
    edges.set(duplicate.id, withField(duplicate, "settings", nonEmpty(Object.fromEntries(settings))));
  }

  const scenarios = withScenarios(design.scenarios, source.scenarios ?? [], mapId, newJourneyIds, reserveId, errors);
  const pasted = { ...design, journeys, nodes, edges, annotations, scenarios, images: mergedImages.images };
  const ids = { nodes: newIds, journeys: newJourneyIds, reserveId };
  return pasteEntitiesAndEndpoints(pasteRoutes(pasted, source, ids), source, ids, errors);
}

interface PasteFragmentArgs {
  readonly fragment: Fragment;
  readonly newId: IdGenerator;
  /** Offset for the outermost items, whose positions are absolute. */
  readonly offset: Position;
  /** The container to paste into. Positions are then relative to it. Defaults to the top level. */
  readonly parent?: string;
  readonly kinds: KindDirectory;
}

export const pasteFragment: Command<PasteFragmentArgs> = (design, { fragment, newId, offset, parent, kinds }) => {
  const errors = new ValidationErrorList();
  checkContainer(design, parent, kinds, ["nodes"], errors);
  const pasted = insertCopies(design, fragment, newId, offset, parent ?? null, errors);
  return applyIfValid(errors, () => pasted);
};

interface DuplicateItemsArgs {
  /** IDs of nodes and annotations. Container contents and edges between the copied nodes are included. */
  readonly ids: readonly string[];
  readonly newId: IdGenerator;
  /** Distance from each original to its duplicate, in the same container. Nested items move with their parent. */
  readonly offset: Position;
  readonly kinds: KindDirectory;
}

/** Containers grow around the duplicates. */
export const duplicateItems: Command<DuplicateItemsArgs> = (design, { ids, newId, offset, kinds }) => {
  const unknown = ids.find((id) => !isOnCanvas(design, id));
  if (unknown !== undefined) return rejectUnknownId("nodes", unknown);
  const selected = expandSelection(design, ids);
  const errors = new ValidationErrorList();
  const source = {
    nodes: [...design.nodes.values()].filter((node) => selected.has(node.id)),
    edges: edgesAmong(design, selected),
    annotations: [...design.annotations.values()].filter((item) => selected.has(item.id)),
    ...recordsOwnedBy(design, selected),
  };
  const copied = insertCopies(design, source, newId, offset, undefined, errors);
  const nested = [...copied.nodes.values()].filter(
    ({ id, parent = "" }) => !design.nodes.has(id) && design.nodes.has(parent),
  );
  return applyIfValid(errors, () => growAncestors(numberDuplicateNames(design, copied), idsOf(nested), kinds));
};
