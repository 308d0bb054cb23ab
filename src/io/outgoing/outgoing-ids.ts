import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { type Design, type DesignEdge, tableNames } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { nextId, toIdSlug } from "#src/core/design/ids.ts";
import { endpointName, recordName } from "#src/core/design/names.ts";
import { replaceIds } from "#src/core/design/removed/replace-ids.ts";
import { allAnnotations } from "#src/core/design/views/view.ts";
import { idsOf } from "#src/core/util/collections.ts";

/** Maps each stored ID to the one that others get. */
export type OutgoingIds = ReadonlyMap<string, string>;

/** A record's ID, and the texts that its reader sees anyway. A new ID comes from the first that can give one. */
type Described = readonly [id: string, ...texts: (string | undefined)[]];

const noDesign = emptyDesign();

/**
 * An ID is made from a record's first name, and doesn't change in a rename. So this keeps an ID only if the record still
 * shows every word in it, and otherwise makes one from the current name.
 * @param known the IDs of the current design, if `design` is a proposal's
 */
export function outgoingIds(design: Design, known: OutgoingIds = new Map()): OutgoingIds {
  const ids = new Map(known);
  const given = new Set(ids.values());
  const described = describeRecords(design);
  const reserved = new Set([...given, ...described.map(([id]) => id), ...design.edges.keys()]);

  function assign(records: readonly Described[]): void {
    for (const [id, ...texts] of records) if (!ids.has(id) && !given.has(id) && isShownBy(id, texts)) ids.set(id, id);
    for (const [id, ...texts] of records) {
      if (ids.has(id)) continue;
      const newId = nextId(noDesign, slugOf(texts), reserved);
      ids.set(id, newId);
      reserved.add(newId);
    }
  }

  assign(described);
  const describeEdge = ({ id, source, target, name }: DesignEdge): Described => [
    id,
    `${ids.get(source)}-to-${ids.get(target)}`,
    name,
  ];
  assign(Array.from(design.edges.values(), describeEdge));
  return ids;
}

/** Returns the design with these IDs. It must have no proposals, whose changes would keep the stored ones. */
export function withOutgoingIds(design: Design, ids: OutgoingIds): Design {
  const replaced = replaceIds(design, tableNames, ids);
  return { ...replaced, edges: mapRecords(replaced.edges, (edge) => withOutgoingGroup(edge, ids)) };
}

/** Translates the ID of a result, which can have a suffix, as in "db/replicas". */
export function outgoingResultId(resultId: string, ids: OutgoingIds): string {
  return resultId.replace(/^[^/]+/, (id) => ids.get(id) ?? id);
}

/** Translates the condition in a connection's result, such as "miss of redis". */
export function outgoingCondition(condition: string, ids: OutgoingIds): string {
  return condition.replace(/(?<= of ).+/, (id) => outgoingResultId(id, ids));
}

/** A target group can be named after the ID of its first target. */
function withOutgoingGroup(edge: DesignEdge, ids: OutgoingIds): DesignEdge {
  const name = edge.settings?.["targetGroup"];
  if (typeof name !== "string") return edge;
  const id = name.trim().toLowerCase();
  const targetGroup = ids.get(id) ?? id;
  return targetGroup === id ? edge : { ...edge, settings: { ...edge.settings, targetGroup } };
}

/** Describes everything but the connections. A record without a name shows its ID, unless it's a plain shape. */
function describeRecords(design: Design): readonly Described[] {
  const { nodes, journeys, entities, endpoints, views, scenarios, decisions, images, proposals } = design;
  return [
    ...Array.from(nodes.values(), (node): Described => {
      const name = node.shape === undefined ? recordName(node) : node.name;
      return [node.id, name, node.kind, node.product, node.shape];
    }),
    ...Array.from(journeys.values(), (journey): Described => [journey.id, recordName(journey), "journey"]),
    ...Array.from(entities.values(), (entity): Described => [entity.id, recordName(entity), "entity"]),
    ...Array.from(views.values(), (view): Described => [view.id, recordName(view), "view"]),
    ...Array.from(endpoints.values(), (endpoint): Described => [endpoint.id, endpointName(endpoint)]),
    ...Array.from(scenarios.values(), ({ id, name }): Described => [id, name, "scenario"]),
    ...Array.from(proposals.values(), ({ id, name }): Described => [id, name, "proposal"]),
    ...Array.from(decisions.values(), ({ id, title }): Described => [id, "decision", "accepted", title]),
    ...allAnnotations(design).map(({ id, type }): Described => [id, type]),
    ...idsOf([...images.values()]).map((id): Described => [id, "img"]),
  ];
}

function tokenize(text: string): readonly string[] {
  const unaccented = text.normalize("NFD").replace(/\p{M}/gu, "");
  return unaccented.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** The number that makes an ID unique, as in "service-2". */
const counter = /-\d{1,3}$/;

function isShownBy(id: string, texts: readonly (string | undefined)[]): boolean {
  const shown = texts.flatMap((text = "") => tokenize(text));
  return tokenize(id.replace(counter, "")).every((word) => shown.includes(word));
}

function slugOf(texts: readonly (string | undefined)[]): string {
  const slugs = texts.map((text = "") => toIdSlug(tokenize(text).join(" ")));
  return slugs.find((slug) => slug !== toIdSlug("")) ?? "";
}
