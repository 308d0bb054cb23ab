import { catalog, kindDirectory } from "#library/catalog.ts";
import { targetGroupKey } from "#src/core/component-api/target-groups.ts";
import type { Design, DesignEdge, JsonValue, Settings } from "#src/core/design/document.ts";
import { isExplicitlyDisplayOnly, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { takeGroupName } from "#src/core/inference/rules/target-groups.ts";
import { ascending } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { canReplicate, findWeightedEdges } from "./edge-roles.ts";
import { readCallPair } from "./facts/setting-pairs.ts";
import { isRoutesOnly } from "./implied-calls.ts";
import { parseTextSyntax } from "./parse-text-syntax.ts";
import { encodeLineBreaks, quoteText } from "./quoted-text.ts";
import { formatDecimal, formatMs, formatPercent, formatSize } from "./write-amounts.ts";

export interface EdgeText {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly operator: "->" | "~>" | "=>" | "..>";
  readonly isFallback: boolean;
  /** The label and call options, including the leading colon. Empty if there are none. */
  readonly label: string;
}

/** Converts connections to text, in order. Drops duplicates that the syntax can't tell apart. */
export function writeEdges(design: Design): readonly EdgeText[] {
  const weighted = findWeightedEdges(design);
  const hasRoutes = [...design.journeys.values()].some(({ route }) => route !== undefined);
  const targetGroups = writeTargetGroups(design);
  const kindOf = (id: string): string => design.nodes.get(id)?.kind ?? "";
  const isDisplayOnly = (edge: DesignEdge): boolean =>
    isExplicitlyDisplayOnly(edge) ||
    [edge.source, edge.target].some((id) => kindDirectory.isContainer(kindOf(id))) ||
    (edge.guessed === undefined && kindDirectory.isSource(kindOf(edge.target)));
  return withoutDuplicates([...design.edges.values()], isDisplayOnly).map((edge): EdgeText => {
    const { id, source, target } = edge;
    if (isDisplayOnly(edge))
      return { id, source, target, operator: "..>", isFallback: false, label: writeLabel(edge, "") };
    const { mode, condition } = userSettings(edge);
    const replicates = mode === "replication" && canReplicate(kindOf(source), kindOf(target));
    const operator = replicates ? "=>" : mode === "asynchronous" ? "~>" : "->";
    const flow = [
      ...(operator === "->" && mode !== undefined ? [mode === "replication" ? "as replication" : "synchronous"] : []),
      ...writeCallOptions(userSettings(edge), weighted.has(edge.id)),
      ...(edge.drawnOnly === false ? ["not a reply"] : []),
      // In a journey block, a loop with only a guessed end is an error.
      ...(hasRoutes && edge.settings?.["mode"] !== "replication" && isGuessed(edge, "endsLoop") ? ["ends loop"] : []),
      ...(isRoutesOnly(edge) ? ["routes only"] : []),
      ...(targetGroups.has(edge.id) ? [`target group ${targetGroups.get(edge.id)}`] : []),
    ];
    return {
      id,
      source,
      target,
      operator,
      isFallback: condition === "fallback",
      label: writeLabel(edge, [flow.join(" "), ...writeCallPairs(edge)].filter(Boolean).join(", ")),
    };
  });
}

/** Writes the settings that have no phrase. */
function writeCallPairs(edge: DesignEdge): readonly string[] {
  return Object.entries(userSettings(edge)).flatMap(([key, value]) => {
    const hasPhrase =
      ["mode", "condition", "targetGroup"].includes(key) || writeCallOptions({ [key]: value }, false).length > 0;
    return !hasPhrase && readCallPair(key, String(value))?.[key] === value ? [`${key}=${value}`] : [];
  });
}

export function writeCallOptions(settings: Settings, isWeighted: boolean): readonly string[] {
  const { condition, cacheName, operation, calls, weight, batch, timeoutMs, retries, transaction, endsLoop } = settings;
  const number = (value: JsonValue | undefined, format: (value: number) => string): readonly string[] =>
    typeof value === "number" ? [format(value)] : [];
  // The parser reads a percentage as the weight on a weighted connection, and as the call count on any other. Only that
  // setting can be written as a percentage.
  const isPercentage = (value: number): boolean => value < 1 && roundToDigits(value, 4) === value;
  return [
    ...(condition === undefined || condition === "fallback"
      ? []
      : [condition === "always" ? "always" : `on ${condition}${cacheName ? ` of ${cacheName}` : ""}`]),
    ...(operation === undefined ? [] : [`as ${operation}`]),
    ...number(weight, (value) =>
      isWeighted && isPercentage(value) ? formatPercent(value) : `weight ${formatDecimal(value)}`,
    ),
    ...number(calls, (value) =>
      !isWeighted && isPercentage(value) ? formatPercent(value) : `x${formatDecimal(value)}`,
    ),
    ...number(batch, (value) => `batch ${value}`),
    ...["request", "response", "payload"].flatMap((noun) =>
      number(settings[`${noun}Bytes`], (bytes) => `${formatSize(bytes)} ${noun}s`),
    ),
    ...number(timeoutMs, (value) => `timeout ${formatMs(value)}`),
    ...number(retries, (value) => `retries ${value}`),
    ...["idempotent", "optional"].filter((flag) => settings[flag] === true),
    ...(transaction === true ? ["in a transaction"] : []),
    ...(endsLoop === true ? ["ends loop"] : []),
  ];
}

/** Traffic inference ignores quoted labels, so a label that it depends on is escaped instead of quoted. */
function writeLabel({ name = "", literalName, guessed }: DesignEdge, flow: string): string {
  const suffix = flow === "" ? "" : `: ${flow}`;
  if (name.trim() === "") return suffix;
  const singleLine = encodeLineBreaks(name.trim());
  const escapeAll = singleLine.replace(/[^\p{L}\p{N}\s⏎]/gu, "\\$&");
  const escaped =
    guessed === undefined
      ? []
      : [singleLine.replace(/[,;{}|\\]/g, "\\$&"), `\\${singleLine}`, escapeAll, `\\${escapeAll}`];
  const roundTrips = (text: string): boolean =>
    ["", ", c"].every((next) => {
      const { nodes, arrows, notes, warnings } = parseTextSyntax(`a -> b: ${text}${suffix}${next}`);
      const end = arrows[0]?.to?.[0];
      const hasNoExtras =
        nodes.length === (next === "" ? 2 : 3) && arrows.length === 1 && notes.length + warnings.length === 0;
      return hasNoExtras && end?.label === name.trim() && end.isLiteral !== true && (end.flow?.text ?? "") === flow;
    });
  const unquoted = literalName === true ? undefined : [singleLine, ...escaped].find(roundTrips);
  return `: ${unquoted ?? quoteText(name)}${suffix}`;
}

/** The text syntax can only distinguish parallel connections by label or condition, so other duplicates are dropped. */
function withoutDuplicates(
  edges: readonly DesignEdge[],
  isDisplayOnly: (edge: DesignEdge) => boolean,
): readonly DesignEdge[] {
  const labelOf = ({ name = "", literalName }: DesignEdge): string | undefined =>
    name.trim() === "" ? undefined : literalName === true ? name : name.trim();
  const conditionOf = (edge: DesignEdge): JsonValue | undefined =>
    isDisplayOnly(edge) ? undefined : userSettings(edge)["condition"];
  const differ = (first: unknown, second: unknown): boolean =>
    first !== undefined && second !== undefined && first !== second;
  const byEnds = new Map<string, DesignEdge[]>();
  const labeledFirst = edges.toSorted(ascending((item) => Number(labelOf(item) === undefined)));
  for (const edge of labeledFirst.filter(({ source, target }) => source !== target)) {
    const ends = JSON.stringify([edge.source, edge.target, isDisplayOnly(edge)]);
    const others = byEnds.get(ends) ?? [];
    if (others.every((other) => differ(labelOf(edge), labelOf(other)) || differ(conditionOf(edge), conditionOf(other))))
      byEnds.set(ends, [...others, edge]);
  }
  const retained = new Set([...byEnds.values()].flat());
  return edges.filter((edge) => retained.has(edge));
}

/**
 * Returns the target groups to write, by edge ID: those that the user set, and the defaults that inference would
 * override when it reads the text.
 */
function writeTargetGroups(design: Design): ReadonlyMap<string, string> {
  const edges = [...design.edges.values()];
  const inferred = edges.some(({ guessed }) => guessed === undefined)
    ? inferTraffic({ ...design, edges: new Map(edges.map((edge) => [edge.id, { guessed: {}, ...edge }])) })
    : design;
  const written = new Map<string, string>();
  const namesByCaller = new Map<string, Map<string, string>>();
  for (const edge of edges) {
    const group = String(userSettings(edge)["targetGroup"] ?? "").trim();
    const isOverridden = edge.guessed === undefined && isGuessed(inferred.edges.get(edge.id) ?? edge, "targetGroup");
    if (group === "" && !isOverridden) continue;
    const key = targetGroupKey(kindOfNode(design, catalog, edge.source), group, edge.target);
    const names = namesByCaller.get(edge.source) ?? new Map<string, string>();
    const name = names.get(key) ?? takeGroupName(group || edge.target, new Set(names.values()));
    namesByCaller.set(edge.source, names.set(key, name));
    written.set(edge.id, name);
  }
  return written;
}
