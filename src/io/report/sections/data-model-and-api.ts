import { toEndpointRow, toEntityRow } from "#src/core/design/entity-and-endpoint-rows.ts";
import { endpointName } from "#src/core/design/names.ts";
import { type Blocks, table, titled } from "../document.ts";
import type { ReportContext } from "../report-context.ts";

export function dataModelSection({ design }: Pick<ReportContext, "design">): Blocks {
  const rows = [...design.entities.values()].map((entity) => {
    const { name, key, fields, store } = toEntityRow(design, entity);
    return [name, key, fields.join(", "), store || "Unassigned"];
  });
  return titled(2, "Data model", table(["Entity", "Key", "Fields", "Store"], rows));
}

export function apiSection({ design }: Pick<ReportContext, "design">): Blocks {
  const rows = [...design.endpoints.values()].map((endpoint) => {
    const { journey, entity, servedBy, summary } = toEndpointRow(design, endpoint);
    return [endpointName(endpoint), journey, entity, servedBy || "Unassigned", summary];
  });
  return titled(2, "API", table(["Endpoint", "Journey", "Entity", "Served by", "Notes"], rows));
}
