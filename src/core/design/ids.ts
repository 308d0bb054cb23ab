import { idsOf } from "#src/core/util/collections.ts";
import type { Design } from "./document.ts";
import { allAnnotations } from "./views/view.ts";

/** IDs allow letters from any script, so that handwritten files can use any language. */
const idPattern = /^[\p{L}\p{M}\p{N}_.:-]{1,64}$/u;

export const idRule = "1 to 64 characters (letters, digits, periods, colons, hyphens, or underscores)";

/** `__proto__` is reserved, because using it as an object key would access the prototype. */
export function isValidId(id: string): boolean {
  return idPattern.test(id) && id !== "__proto__";
}

/** Returns the ID of a zone that a zone count implies, such as "zone:1", or "europe:zone:1" in a region. */
export function zoneId(region: string | null, number: number): string {
  return `${region === null ? "" : `${region}:`}zone:${number}`;
}

export function parseZoneId(id: string): { readonly region: string | null; readonly number: number } | null {
  const match = /^(?:(.+):)?zone:([1-9])$/.exec(id);
  return match === null ? null : { region: match[1] ?? null, number: Number(match[2]) };
}

/** Nodes, edges, and annotations can be selected and deleted together, so they share an ID namespace. */
export function isOnCanvas(design: Design, id: string): boolean {
  return design.nodes.has(id) || design.edges.has(id) || design.annotations.has(id);
}

/** New IDs are unique across tables to avoid confusing people who read the file. */
function isTaken(design: Design, id: string): boolean {
  const { journeys, scenarios, decisions, entities, endpoints, views } = design;
  return (
    isOnCanvas(design, id) ||
    [journeys, scenarios, decisions, entities, endpoints, views].some((table) => table.has(id))
  );
}

/** Converts text to an ID slug, such as "Orders DB" to "orders-db". Returns "item" if no valid characters remain. */
export function toIdSlug(text: string): string {
  const slug = text
    .toLowerCase()
    .replace(/[^a-z0-9_.:-]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 48);
  return slug === "" || slug === "__proto__" ? "item" : slug;
}

/**
 * Returns the next unused readable ID, such as "service" and then "service-2". The result is deterministic. `reserved`
 * contains the IDs already allocated in the same batch.
 */
export function nextId(design: Design, prefix: string, reserved: ReadonlySet<string> = new Set()): string {
  const { ending = "", spent = [], isOpaque = false } = design.newIds ?? {};
  const base = isOpaque ? "item" : toIdSlug(prefix.replace(guestSuffixPattern, ""));
  const notes = new Set(idsOf(allAnnotations(design.shown?.main ?? design)));
  for (let number = 1; ; number += 1) {
    const id = `${base}${number === 1 ? "" : `-${number}`}${ending}`;
    if (!isTaken(design, id) && !notes.has(id) && !reserved.has(id) && !spent.includes(id)) return id;
  }
}

/** Returns the suffix for IDs that a collaboration guest creates, as in "service.g3". */
export const guestIdSuffix = (guest: number): string => `.g${guest}`;

const guestSuffixPattern = /\.g\d+(?!\w)/g;

/**
 * Returns the ID under which results list the requests of a journey that one service handles. IDs in a design can't
 * contain a slash, so they never collide with this one.
 */
export const rowId = (journeyId: string, serviceId: string): string => `${journeyId}/${serviceId}`;

interface ParsedRowId {
  readonly journeyId: string;
  /** Null if the ID is that of a whole journey. */
  readonly serviceId: string | null;
}

export function parseRowId(id: string): ParsedRowId {
  const [journeyId = id, serviceId = null] = id.split("/");
  return { journeyId, serviceId };
}

/** Returns the ID of a row's journey. Returns a journey's ID unchanged. */
export const journeyIdOf = (id: string): string => parseRowId(id).journeyId;
