import type { Design, Endpoint, Entity } from "./document.ts";
import { entityName, journeyLabel, nodeName } from "./names.ts";

/** An entity for display, with names in place of IDs. A value that isn't set is empty. */
interface EntityRow {
  readonly name: string;
  readonly key: string;
  readonly fields: readonly string[];
  readonly store: string;
}

/** An endpoint for display, with names in place of IDs. A value that isn't set is empty. */
interface EndpointRow extends Pick<Endpoint, "method" | "path"> {
  readonly journey: string;
  readonly entity: string;
  readonly servedBy: string;
  readonly summary: string;
}

export function toEntityRow(design: Design, entity: Entity): EntityRow {
  const { key = "", fields = [], store } = entity;
  return { name: entityName(entity), key, fields, store: store === undefined ? "" : nodeName(design, store) };
}

export function toEndpointRow(design: Design, endpoint: Endpoint): EndpointRow {
  const { method, path, journey, servedBy, summary = "" } = endpoint;
  const entity = design.entities.get(endpoint.entity ?? "");
  return {
    method,
    path,
    journey: journey === undefined ? "" : journeyLabel(design, journey),
    entity: entity === undefined ? "" : entityName(entity),
    servedBy: servedBy === undefined ? "" : nodeName(design, servedBy),
    summary,
  };
}
