import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Guessable, isExplicitlyDisplayOnly, userSettings } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { boxStyleFields, lineStyleFields } from "#src/core/design/style/style-schema.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { type PlanContext, planText } from "#src/io/text-syntax/plan-text.ts";

/** Applies text syntax to a design and runs inference. Returns the design and the warnings. */
export function applyTextSyntax(
  text: string,
  context: Partial<PlanContext> = {},
): { readonly design: Design; readonly warnings: readonly string[] } {
  const before = context.design ?? emptyDesign();
  const plan = planText(parseTextSyntax(text, before), { maxNodes: limits.nodes, ...context, design: before });
  const outcome = upsertRecords(before, { records: plan.drawn, kinds: kindDirectory });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return { design: inferTraffic(outcome.value), warnings: plan.warnings.map((warning) => warning.text) };
}

export function arrowSymbolOf(edge: DesignEdge): string {
  if (isExplicitlyDisplayOnly(edge)) return "⋯>";
  const symbols: Readonly<Record<string, string>> = { asynchronous: "⇢", replication: "⇒" };
  return symbols[String(userSettings(edge)["mode"])] ?? "→";
}

const nodeKeys = "instances latencyMs hitRatio promisedAvailability shards partitions replicasPerShard standbys".split(
  " ",
);
const edgeKeys = "mode condition operation calls weight batch timeoutMs retries".split(" ");

/** Formats the user's settings, except per-journey values. */
function valuesOf(record: Guessable, keys: readonly string[]): string {
  const settings = userSettings(record);
  const set = keys.filter((key) => typeof settings[key] === "number" || typeof settings[key] === "string");
  return set
    .map((key) => `${key}=${typeof settings[key] === "number" ? settings[key].toPrecision(10) : settings[key]}`)
    .join(" ");
}

/** Returns the main values that the user set, sorted so that record order doesn't matter. */
export function contentOf(design: Design): readonly string[] {
  const { nodes, edges, annotations } = design;
  const journeys = [...design.journeys.values()];
  // Duplicate names get a numeric suffix.
  const names = new Map<string, string>();
  for (const { id, name = id } of nodes.values()) {
    const same = [...names.values()].filter((other) => other.replace(/ \d+$/, "") === name).length;
    names.set(id, [...names.values()].includes(name) ? `${name} ${same + 1}` : name);
  }
  const nameOf = (id = "") => names.get(id) ?? id;
  return [
    ...[...nodes.values()].map((node) => {
      const { id, kind, parent } = node;
      const rates = journeys.flatMap(({ source, operation = "read", ratePerSecond }) =>
        source === id && ratePerSecond !== undefined ? [`${operation} ${Number(ratePerSecond.toPrecision(10))}/s`] : [],
      );
      return `${nameOf(id)} is a ${kind} in "${nameOf(parent)}" ${valuesOf(node, nodeKeys)} ${rates.sort().join(" ")}`;
    }),
    ...[...edges.values()].map((edge) => {
      const values = isExplicitlyDisplayOnly(edge) ? "" : valuesOf(edge, edgeKeys);
      return `${nameOf(edge.source)}${arrowSymbolOf(edge)}${nameOf(edge.target)}: ${edge.name ?? ""} ${values}`;
    }),
    ...[...annotations.values()].flatMap(({ type, text = "", pinnedTo }) =>
      type === "note" || type === "text" ? [`${nameOf(pinnedTo)} # ${text.trim()}`] : [],
    ),
  ].sort();
}

/** Formats each listed caller's calls by component name. "&" joins parallel calls. */
export function routesOf({ nodes, edges, journeys }: Design): Readonly<Record<string, string>> {
  const nameOf = (id = "") => (nodes.get(id)?.name ?? id).toLowerCase();
  const entries = [...journeys.values()].flatMap(({ id, name = id, route = [] }) =>
    route.map(({ caller, calls }) => {
      const texts = calls.map(({ edge, parallel, ...fields }, index) => {
        const separator = parallel !== undefined && parallel === calls[index - 1]?.parallel ? " & " : ", ";
        const values = Object.entries(fields).map(
          ([key, value]) => ` ${key}=${key === "of" ? nameOf(fields.of) : value}`,
        );
        return `${index === 0 ? "" : separator}${nameOf(edges.get(edge)?.target)}${values.sort().join("")}`;
      });
      return [`${name} at ${nameOf(caller)}`, texts.join("")];
    }),
  );
  return Object.fromEntries(entries);
}

export const styleFields = [
  "highlight",
  "color",
  "cardStyle",
  "description",
  ...Object.keys({ ...boxStyleFields, ...lineStyleFields }),
];
const drawingFields = [...styleFields, "position", "size", "link", "locked", "collapsed", "imported", "failureAnswers"];

/** Returns everything that a text export must keep, in order. An empty object or list equals a missing one. */
export function modelOf({ requirements, prices = {}, nodes, edges, journeys, annotations }: Design) {
  const without = (record: object, ...keys: readonly string[]) =>
    Object.fromEntries(
      Object.entries(record).filter(
        ([key, value]) => !keys.includes(key) && (key === "guessed" || !/^(?:\{\}|\[\])$/.test(JSON.stringify(value))),
      ),
    );
  return {
    requirements,
    prices,
    nodes: [...nodes.values()].map((node) => without(node, ...drawingFields)),
    edges: [...edges.values()].map((edge) => without(edge, "imported", "route", ...styleFields)),
    journeys: [...journeys.values()].map((journey) =>
      without({ operation: "read", ...journey }, "imported", "numbered"),
    ),
    notes: [...annotations.values()].flatMap(({ type, text = "", pinnedTo, shows }) =>
      !shows &&
      (type === "note" || type === "text") &&
      text.trim() !== "" &&
      !text.startsWith("The text export leaves out")
        ? [[pinnedTo, text.trim()]]
        : [],
    ),
  };
}
