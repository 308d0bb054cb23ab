import { catalog } from "#library/catalog.ts";
import { applySuggestion } from "#src/analysis/assumptions/apply-suggestion.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { trafficCoverage } from "#src/analysis/compile/results/traffic-coverage.ts";
import { maxSuggestionNodes, suggestConnections } from "#src/analysis/inference/suggest-connections.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { withSwappedEnds } from "#src/core/design/geometry/course.ts";
import { nodeName, nodeNames, recordName } from "#src/core/design/names.ts";
import type { Coverage } from "#src/core/results/verdict-report.ts";
import { definedFields, mapValues } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedComponent } from "./imported-graph.ts";

type Added = ReadonlyMap<string, ImportedComponent>;

/** Offers the connections that would bring traffic to idle components. The likely ones are on by default. */
export function connectUnreached(design: Design, added: Added, rows: ImportRows): Design {
  let connected = design;
  for (const [id, suggestions] of Map.groupBy(suggestConnections(design), ({ target }) => target.record.id)) {
    const [first] = suggestions;
    const { at, access, appearance } = added.get(id) ?? {};
    // A deployment declares each direction, and already has its likely calls.
    if (first === undefined || rows.declinedIds.has(id) || (access && first.reverses)) continue;
    const addsLine = appearance !== undefined && !first.reverses;
    const isOn = first.isLikely && access === undefined && !addsLine;
    const callers = formatNameList(suggestions.map(({ source }) => recordName(source.record)));
    const reason = first.reverses ? `${first.reason}, so the arrow is reversed` : first.reason;
    const row = { id: `reach:${id}`, title: `Calls from ${callers} to ${nodeName(design, id)}`, reason, at };
    if (!rows.toggle(isOn ? "guessed" : "skipped", row, isOn)) continue;
    for (const suggestion of suggestions) connected = valueOrNull(applySuggestion(connected, suggestion)) ?? connected;
  }
  return { ...connected, edges: mapValues(connected.edges, (edge) => withDrawnArrow(edge, design.edges.get(edge.id))) };
}

/** A guess can reverse the calls, but not the arrow that a drawing shows. */
function withDrawnArrow(edge: DesignEdge, { course, source, labelAt }: Partial<DesignEdge> = {}): DesignEdge {
  if (course === undefined || source === edge.source) return edge;
  return { ...edge, course: withSwappedEnds(course), ...definedFields({ labelAt }) };
}

/**
 * Returns the same counts as the verdict, unless the design has no traffic or doesn't compile. Warns about idle
 * components, which look healthy in the analysis although the source may only fail to show who calls them.
 */
export function checkCoverage(design: Design, added: Added, rows: ImportRows): Coverage | undefined {
  const compiled = hasTraffic(design) && valueOrNull(compileDesign(design, catalog));
  if (!compiled) return undefined;
  const coverage = trafficCoverage(compiled);
  const listed = new Set([...design.journeys.values()].flatMap(({ route = [] }) => route.map(({ caller }) => caller)));
  const omitted = new Set(
    [...design.edges.values()].flatMap(({ source, target }) => (listed.has(source) ? target : [])),
  );
  const idle = coverage.unreached.filter((id) => added.has(id));
  if (idle.length > 0 && design.nodes.size > maxSuggestionNodes)
    rows.warn({
      message: "The design is too large for Plimsoll to guess all its missing calls. Import one subsystem at a time.",
    });
  for (const [isOmitted, ids] of Map.groupBy(idle, (id) => omitted.has(id))) {
    const [names, pronoun] = [formatNameList(nodeNames(design, ids)), ids.length === 1 ? "it" : "them"];
    const fix = isOmitted ? `add ${pronoun} to a journey's route` : "add the missing connections or journeys";
    rows.warn({ message: `No traffic reaches ${names}. If requests use ${pronoun}, ${fix} after the import.` });
  }
  return coverage;
}
