import { catalog } from "#library/catalog.ts";
import { recognizeName } from "#src/core/inference/names/recognize-name.ts";
import type { TextRange } from "../../text-syntax/parsed-text.ts";
import { Chart, splitLines } from "./chart.ts";

const statement = /^(\w+)\s*\((.*)\)\s*(\{\s*\}?)?$/;
/** Matches one argument, either quoted or up to the next comma. Arguments such as "$tags=…" only affect styling. */
const argument = /\s*("(?:[^"\\]|\\.)*"|[^,]*)(?:,|$)/y;

const element = /^(Person|System|Container|Component)(Db|Queue)?(_Ext)?$/;
const boundary = /^(?:\w+_)?(?:Boundary|Node|Node_[LR])$/;
const relation = /^(?:Bi)?Rel(?:Index)?(?:_(Back|\w+))?$/;

/** Parses the body of a C4 diagram in Mermaid or PlantUML syntax: people, systems, containers, and relationships. */
export function readC4(text: string, at: TextRange): Chart {
  const chart = new Chart();
  for (const { at: from, row } of splitLines(text, at)) {
    if (row.startsWith("}")) chart.close();
    const found = statement.exec(row);
    if (found === null) continue;
    const [, name = "", argumentList = "", braces] = found;
    const args = parseArguments(argumentList);
    const range = { from, to: from + row.length };
    if (boundary.test(name)) {
      const [id = "", title = id] = args;
      const component = chart.component(id, from);
      chart.label(component, title);
      chart.open(component);
      if (braces?.endsWith("}") === true) chart.close();
    } else if (element.test(name)) {
      addElement(chart, name, args, from);
    } else if (relation.test(name)) {
      const [first = "", second = "", label = ""] = name.startsWith("RelIndex") ? args.slice(1) : args;
      const [source, target] = relation.exec(name)?.[1] === "Back" ? [second, first] : [first, second];
      if (!chart.nodes.has(source) || !chart.nodes.has(target)) continue;
      chart.arrows.push({ at: range, meaning: "calls", from: [source], to: [target], label });
    } else if (/^(?:Update|Add|Lay|SHOW|HIDE)/i.test(name)) chart.ignoredLineCount += 1;
  }
  return chart;
}

/** Infers the component type from the element's name, then its technology, then its keyword. */
function addElement(chart: Chart, name: string, args: readonly string[], from: number): void {
  const [, type = "", shape, external] = element.exec(name) ?? [];
  const [id = "", title = id, third = "", fourth = ""] = args;
  const hasTechnology = type === "Container" || type === "Component";
  const [technology, description] = hasTechnology ? [third, fourth] : ["", third];
  // If the title only names data, such as "Ledger", take the component type from the technology instead.
  const typeName = kindOf(title, ["store", "broker"]) !== null && kindOf(technology) !== null ? technology : undefined;
  const component = chart.component(id, from, type === "Person" ? "client" : typeName);
  chart.label(component, title);
  if (description !== "") component.reason ??= description;
  if (shape === "Db") component.shapeKind = kindOf(technology, ["store", "cache"]) ?? "relational-database";
  else if (shape === "Queue") component.shapeKind = kindOf(technology, ["broker"]) ?? "queue";
  else component.fallbackKind = kindOf(technology) ?? (external === undefined ? "service" : "external-api");
  chart.addToOpenGroup(component);
}

/** Returns the component type that the text names. Returns null if `roles` is given and excludes that type's role. */
function kindOf(text: string, roles?: readonly string[]): string | null {
  const { kind } = recognizeName(text);
  const role = catalog.get(kind ?? "")?.role;
  return role !== undefined && role !== "container" && (roles?.includes(role) ?? true) ? kind : null;
}

function parseArguments(argumentList: string): readonly string[] {
  const args: string[] = [];
  argument.lastIndex = 0;
  while (argument.lastIndex < argumentList.length) {
    const found = argument.exec(argumentList);
    if (found === null) break;
    const arg = (found[1] ?? "").trim();
    if (!arg.startsWith("$")) args.push(arg.replace(/^"([\s\S]*)"$/, "$1").replace(/\\"/g, '"'));
  }
  return args;
}
