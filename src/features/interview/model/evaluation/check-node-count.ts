import { getsWritesFrom } from "#src/analysis/inference/entities/follow-writes.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { idsOf, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import { awaitedBy } from "./entities/journey-stores.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { declaredRolesIn, formatPatterns, matchNodes, pathOf } from "./match-nodes.ts";
import { isIn, namesOf } from "./node-queries.ts";
import { offRouteFailure } from "./sketch/preconditions.ts";

const pathLabels = { "waited-for": "The sync path", later: "The async path", either: "The route" } as const;

export function checkNodeCount(test: TestOfType<"has">, analyzed: AnalyzedDesign): CheckResult {
  const { parts, journey, reached, atLeast, atMost } = test;
  const { design, sketch } = analyzed;
  const scope = journey === undefined || reached === undefined ? null : { journey, reached };
  const reachedIds = scope && findReachedNodes(analyzed, scope.journey, scope.reached);
  const matches = matchNodes(analyzed, parts).filter(
    ({ id }) => reachedIds?.has(sketch === null ? id : ownerId(id)) ?? true,
  );
  const count = sumBy(matches, (match) => match.count);
  const minCount = atLeast ?? (atMost === undefined ? 1 : 0);
  const subject =
    scope === null ? "The design" : `${pathLabels[scope.reached]} of ${journeyPhrase(design, scope.journey)}`;
  if (matches.length === 0) {
    const used = findReachedNodes(analyzed, journey ?? "", "either");
    const [idle] = declaredRolesIn(analyzed, parts).flatMap(({ nodes }) =>
      nodes.some((id) => used.has(id)) ? [] : nodes,
    );
    if (idle !== undefined && minCount > 0) return offRouteFailure(analyzed, idle, journey);
    // Highlight the nodes on the journey's path to show where the required component is missing.
    const at = journey === undefined ? [] : [...findReachedNodes(analyzed, journey, "waited-for")];
    return {
      holds: minCount === 0,
      at,
      found: `${subject} has no ${formatPatterns(analyzed, parts)}`,
      isMissing: true,
    };
  }
  const at = idsOf(matches);
  const shards = sumBy(matches, (match) => (match.isPerShard ? match.count : 0));
  const sharding = shards > matches.length ? `, with ${formatCount(shards)} shards` : "";
  return (
    checkOrigins(test, at, analyzed) ?? {
      holds: count >= minCount && count <= (atMost ?? Number.POSITIVE_INFINITY),
      at,
      found: `${subject} has ${count < minCount ? "only " : ""}${namesOf(design, at)}${sharding}`,
    }
  );
}

/** Returns a result if the source of the components' data decides the test. */
function checkOrigins(
  { after, atMost }: TestOfType<"has">,
  at: readonly string[],
  analyzed: AnalyzedDesign,
): CheckResult | null {
  const { design, sketch } = analyzed;
  if (after === undefined || sketch === null) return null;
  const origins = idsOf(matchNodes(analyzed, after));
  const isFed = at.some((id) => getsWritesFrom(sketch.drawn, id, origins, awaitedBy(sketch.reading.paths)));
  const [from, to] = [namesOf(design, origins), namesOf(design, at)];
  if (atMost === 0)
    return {
      holds: !isFed,
      at,
      found: `${to} gets ${isFed ? "its" : "no"} data through ${from || "such a component"}`,
    };
  if (isFed || origins.length === 0) return null;
  return {
    holds: false,
    at: [...origins, ...at],
    found: `Nothing leads from ${from} to ${to}`,
    ...(declaredRolesIn(analyzed, after).length > 0 && {
      advice: `Connect ${from} to the component that needs its results.`,
    }),
  };
}

/**
 * Returns the nodes that a journey's requests wait for (`waited-for`), or the nodes that receive traffic downstream of
 * an async call or a broker (`later`).
 */
function findReachedNodes(
  analyzed: AnalyzedDesign,
  journey: string,
  reached: "waited-for" | "later" | "either",
): ReadonlySet<string> {
  const { design, report } = analyzed;
  const path = pathOf(analyzed, journey);
  if (path !== undefined)
    return new Set([...(reached === "later" ? [] : path.nodes), ...(reached === "waited-for" ? [] : path.laterNodes)]);
  const breakdown = itemById(report.journeys, journey)?.breakdown ?? [];
  const syncIds = new Set(breakdown.filter(({ visits }) => visits > 0).map(({ node }) => node));
  if (reached === "waited-for") return syncIds;
  const activeTargets = (calls: readonly DesignEdge[]) =>
    calls.map(({ target }) => target).filter((id) => itemById(report.nodes, id)?.demandPerSecond);
  const asyncCalls = [...syncIds]
    .flatMap((id) => callsFrom(design, id))
    .filter(({ id, source }) => itemById(report.edges, id)?.mode === "asynchronous" || isIn(design, source, "broker"));
  const asyncIds = reachableFrom(activeTargets(asyncCalls), (id) => activeTargets(callsFrom(design, id)));
  return reached === "later" ? asyncIds : new Set([...syncIds, ...asyncIds]);
}
