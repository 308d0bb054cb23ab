import { sameJson } from "#src/core/util/same-json.ts";
import type { Change, RecordChange, TableChange } from "./change.ts";
import type { TableName } from "./document.ts";
import { ownField } from "./json-value.ts";
import { boxStyleFields, lineStyleFields } from "./style/style-schema.ts";

/**
 * The reach of an edit: only the diagram's appearance, text in findings (names and reasons), or the computed metrics.
 */
export type ChangeScope = "drawing" | "text" | "metrics";

const scopes = ["drawing", "text", "metrics"] as const;

interface TableScope {
  /** The effect of adding, removing, or reordering a record in this table. */
  readonly recordScope: ChangeScope;
  /** Fields whose edits have a narrower effect than `recordScope`, such as changing only the diagram. */
  readonly fields: Readonly<Record<string, ChangeScope>>;
}

const styleScopes: TableScope["fields"] = Object.fromEntries(
  Object.keys({ ...boxStyleFields, ...lineStyleFields }).map((key) => [key, "drawing"]),
);

const scopesByTable: Readonly<Record<TableName, TableScope>> = {
  journeys: { recordScope: "metrics", fields: { name: "text", measurements: "drawing", numbered: "drawing" } },
  nodes: {
    recordScope: "metrics",
    fields: {
      ...styleScopes,
      description: "drawing",
      drawnName: "drawing",
      link: "drawing",
      position: "drawing",
      size: "drawing",
      product: "drawing",
      icon: "drawing",
      image: "drawing",
      cardStyle: "drawing",
      nameSide: "drawing",
      outline: "drawing",
      highlight: "drawing",
      locked: "drawing",
      collapsed: "drawing",
      from: "drawing",
      imported: "drawing",
      measurements: "drawing",
      name: "text",
      reason: "text",
      failureAnswers: "text",
    },
  },
  edges: {
    recordScope: "metrics",
    fields: {
      ...styleScopes,
      color: "drawing",
      route: "drawing",
      steps: "drawing",
      groupEnds: "drawing",
      drawnName: "drawing",
      from: "drawing",
      imported: "drawing",
      name: "text",
    },
  },
  annotations: { recordScope: "drawing", fields: {} },
  scenarios: { recordScope: "metrics", fields: { name: "text" } },
  decisions: { recordScope: "text", fields: {} },
  entities: { recordScope: "metrics", fields: { name: "text", key: "drawing", fields: "drawing" } },
  endpoints: { recordScope: "drawing", fields: {} },
  views: { recordScope: "drawing", fields: {} },
  images: { recordScope: "drawing", fields: {} },
  proposals: { recordScope: "drawing", fields: {} },
};

/** Returns the widest effect of a change. Ignores the design's name, metadata, and text, which never appear in findings. */
export function changeScopeOf(change: Change): ChangeScope {
  const { name: _name, about: _about, text: _text, cardStyle: _style, requirements, prices, ...tables } = change;
  if (requirements !== undefined || prices !== undefined) return "metrics";
  return widestScope(
    Object.entries(tables).map(([name, records]) => tableScopeOf(scopesByTable[name as TableName], records)),
  );
}

/** Whether a field of a table's records changes only the diagram. */
export function isDrawingField(table: TableName, key: string): boolean {
  return ownField(scopesByTable[table].fields, key) === "drawing";
}

function tableScopeOf({ recordScope, fields }: TableScope, { records, order }: TableChange<object>): ChangeScope {
  if (order !== undefined) return recordScope;
  return widestScope(records.map((record) => recordScopeOf(record, recordScope, fields)));
}

function recordScopeOf(
  { before, after }: RecordChange<object>,
  recordScope: ChangeScope,
  fields: TableScope["fields"],
): ChangeScope {
  if (before === undefined || after === undefined) return recordScope;
  const changed = Object.keys({ ...before, ...after }).filter(
    (key) => !sameJson(Reflect.get(before, key), Reflect.get(after, key)),
  );
  const isRelabeled = (key: string): boolean => key === "route" && withoutLabels(before) === withoutLabels(after);
  return widestScope(changed.map((key) => ownField(fields, key) ?? (isRelabeled(key) ? "drawing" : recordScope)));
}

function withoutLabels({ route }: { readonly route?: unknown }): string {
  return JSON.stringify(route, (key, value: unknown) => (key === "label" ? undefined : value));
}

function widestScope(found: readonly ChangeScope[]): ChangeScope {
  return scopes.findLast((scope) => found.includes(scope)) ?? "drawing";
}
