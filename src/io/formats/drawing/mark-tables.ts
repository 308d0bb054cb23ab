import { reachableFrom } from "#src/core/util/graph.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";
import { listsFields, splitLabel } from "./split-label.ts";
import { namesDataStore, namesGroup, roleOfName } from "./type-clues.ts";
import { addPiece, isDrawn, type Visual } from "./visual.ts";

const schemaTitle = /(?:^|\s)(?:tables|schemas?|collections|entities|data model)$/i;
const componentNoun =
  /(?:service|svc|api|app|server|backend|frontend|website|client|worker|handler|controller|gateway|balancer|proxy|db|database|store|storage|cache|queue|topic|primary|secondary|master|slave|leader|follower|writer|reader|standby|replica|shard|node|instance)s?\b/i;

/** Returns true if the name could be a table's. "Users" and "Payments" can, although they suggest other types. */
function canBeTable(visual: Visual): boolean {
  const name = visual.label.split(/[\n([{]/, 1)[0] ?? "";
  const isPlain = isDrawn(visual, "component", "text") && visual.icon === undefined;
  return isPlain && !componentNoun.test(name) && !namesProduct(name);
}

const isTable = (visual: Visual): boolean => listsFields(visual.label) && canBeTable(visual);
const isStore = ({ icon, label }: Visual): boolean => namesDataStore(icon ?? splitLabel(label).name);

/** Reads a frame of tables, or a set of related tables, as one data store, unless nothing uses them. */
export function markTables(visuals: readonly Visual[], neighbors: ReadonlyMap<Visual, ReadonlySet<Visual>>): void {
  for (const frame of visuals.filter((visual) => isDrawn(visual, "group") && !namesGroup(visual.label))) {
    const inside = frame.children.filter(({ pieceOf, label }) => pieceOf === undefined && label !== "");
    const shapes = inside.filter(({ role }) => role !== "text" && role !== "note");
    // Tables call nothing, so arrows among shapes without fields mean that they're components.
    const areTables = shapes.every(
      (one) =>
        isTable(one) || (canBeTable(one) && ![...(neighbors.get(one) ?? [])].some(({ parent }) => parent === frame)),
    );
    const hasSchema = schemaTitle.test(frame.label) || [frame, ...inside].some(({ label }) => listsFields(label));
    if (shapes.length === 0 || !areTables || !(isStore(frame) || (hasSchema && !componentNoun.test(frame.label))))
      continue;
    if (frame.label === "" || listsFields(frame.label)) frame.label = `Database\n\n${frame.label}`.trim();
    addTables(frame, inside);
    frame.role = frame.isConnected || !hasSchema ? "component" : "note";
  }
  const tables = new Set(visuals.filter((visual) => visual.role === "component" && isTable(visual)));
  const neighborsOf = (visual: Visual) => [...(neighbors.get(visual) ?? [])];
  for (const first of tables) {
    if (first.pieceOf !== undefined) continue;
    const related = [...reachableFrom([first], (table) => neighborsOf(table).filter((one) => tables.has(one)))];
    const users = related.flatMap(neighborsOf).filter((one) => !tables.has(one) && one.role !== "text");
    // Fields next to a queue describe a message.
    if (users.some(({ label }) => roleOfName(label) === "broker")) continue;
    const store = users.find((one) => isDrawn(one, "component") && isStore(one)) ?? first;
    // The empty line keeps the fields out of the name.
    if (store === first) first.label = first.label.replace(/(?<=\w)(?:\n+| ?(?=[([{]))/, "\n\n");
    addTables(
      store,
      related.filter((table) => table !== store),
    );
    if (users.length === 0) first.role = "note";
  }
}

function addTables(store: Visual, tables: readonly Visual[]): void {
  store.icon ??= "database";
  for (const table of tables) addPiece(store, table);
}
