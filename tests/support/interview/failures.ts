import { catalog } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { mapListedCalls } from "#src/core/design/route.ts";
import { indexById } from "#src/core/util/collections.ts";
import { prepareCurveballs } from "#src/features/interview/model/curveballs/prepare-curveballs.ts";
import type { PreparedCurveball } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { type AnalysisRequest, analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import type { AnalyzedDesign } from "#src/features/interview/model/evaluation/analyzed-design.ts";
import { evaluateRecovery, type Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import { isStateful, pathsOf } from "#src/features/interview/model/evaluation/failures/find-targets.ts";
import { hasSetting } from "#src/features/interview/model/evaluation/sketch/assume-settings.ts";
import { type Impact, impacts } from "#src/features/interview/model/questions/curveball-schema.ts";

function analyze(request: AnalysisRequest): AnalyzedDesign {
  const analyzed = analyzeRequest(request);
  if (analyzed === null) throw new Error("The design can't be analyzed");
  return analyzed;
}

export const eventsFor = (request: AnalysisRequest): readonly PreparedCurveball[] =>
  prepareCurveballs(analyze(request), request.question);

/** Returns the predictions that count as right, best first. */
export const outcomesOf = ({ prediction }: PreparedCurveball): readonly Impact[] =>
  prediction?.answer.type === "choice" ? prediction.answer.right.flatMap((index) => impacts[index] ?? []) : [];

export const recoveryOf = (request: AnalysisRequest, event: PreparedCurveball, design = request.design): Recovery =>
  evaluateRecovery({ ...request, design }, { ...event, spec: request.spec });

const connect = (source: string, target: string): DesignEdge => ({ id: `${source}--${target}`, source, target });

function draw(design: Design, nodes: readonly DesignNode[], edges: readonly DesignEdge[]): Design {
  return {
    ...design,
    nodes: indexById([...design.nodes.values(), ...nodes]),
    edges: indexById([...design.edges.values(), ...edges]),
  };
}

/** Adds instances or shards to each component that the canvas marks as busy, until the event passes. */
function scale(request: AnalysisRequest, event: PreparedCurveball, roundsLeft = 5): Design {
  const { design } = request;
  const { holds, marks = [] } = recoveryOf(request, event);
  if (holds || roundsLeft === 0) return design;
  const sized = analyze(request).design;
  const scaled = marks.flatMap(({ node: id, utilization }) => {
    const [node, settings] = [design.nodes.get(id), sized.nodes.get(id)?.settings];
    if (node === undefined || utilization === null || utilization < 0.7) return [];
    const key = node.kind === "relational-database" || !hasSetting(node, "instances") ? "shards" : "instances";
    const count = Number(
      key === "shards" ? (settings?.[key] ?? 1) : catalog.get(node.kind)?.serving(settings)?.instances,
    );
    const { [key]: _guess, ...guessed } = node.guessed ?? {};
    const larger = { ...node.settings, [key]: Math.ceil(2 * count * utilization) };
    return hasSetting(node, key) ? { ...node, ...(node.guessed && { guessed }), settings: larger } : [];
  });
  return scale({ ...request, design: draw(design, scaled, []) }, event, roundsLeft - 1);
}

/** Applies a repair as a candidate would draw it: with boxes from the palette, arrows, and counts. */
export function repair(request: AnalysisRequest, event: PreparedCurveball, how: string): Design {
  if (how === "scale") return scale(request, event);
  const { design } = request;
  const node = design.nodes.get(event.effects[0]?.target ?? "");
  if (node === undefined) throw new Error(`${event.curveball.id} has no target`);
  const { id, kind } = node;
  const path = pathsOf(analyze(request)).find(({ journey }) => journey === event.curveball.journey);
  const calls = edgesTo(design, id).filter((edge) => path?.edges.includes(edge.id));
  const beside = calls.map(({ source }) => connect(source, "added"));
  switch (how) {
    case "replica":
      return inferTraffic(draw(design, [{ id: "added", kind }], [connect(id, "added")]));
    case "standby": {
      const work = edgesFrom(design, id).map((edge) => ({ ...edge, ...connect("added", edge.target) }));
      const callers = edgesTo(design, id).map(({ source }) => connect(source, "added"));
      const feed = isStateful(design, id) && kind !== "read-replica" ? [connect(id, "added")] : work;
      return inferTraffic(draw(design, [{ id: "added", kind }], [...callers, ...feed]));
    }
    case "cache":
      return inferTraffic(draw(design, [{ id: "added", kind: "cache" }], beside));
    case "optional":
      return draw(
        design,
        [],
        calls.map((edge) => ({ ...edge, settings: { ...edge.settings, optional: true } })),
      );
    case "queue":
      return draw(
        design,
        [
          { id: "added", kind: "queue" },
          { id: "consumer", kind: "worker" },
        ],
        [...calls.map((edge) => ({ ...edge, target: "added" })), connect("added", "consumer"), connect("consumer", id)],
      );
    case "outbox": {
      const source = path?.nodes.findLast((other) => design.nodes.get(other)?.kind === "relational-database") ?? "";
      const unlisted = mapListedCalls(design, (entry) =>
        entry.calls.filter(({ edge }) => !calls.some((call) => call.id === edge)),
      );
      const settings = { mode: "asynchronous" };
      return draw(
        unlisted,
        [],
        calls.map((edge) => ({ id: edge.id, source, target: id, settings })),
      );
    }
    default:
      throw new Error(`Unknown repair: ${how}`);
  }
}

/**
 * Removes what protects the journey: its client waits for the failed component, which has no replica, queue, or cache.
 * Returns null if the event hits no single component, or if a cache's origin decides the outcome.
 */
export function weaken({ design }: AnalysisRequest, { curveball, effects }: PreparedCurveball): Design | null {
  const node = design.nodes.get(effects[0]?.target ?? "");
  const journey = design.journeys.get(curveball.journey ?? "");
  const type = catalog.get(node?.kind ?? "");
  if (!node || !journey || !type || type.isContainer || effects[0]?.type === "cold") return null;
  const { route: _route, ...unrouted } = journey;
  const isReplicated = type.role === "store" || hasSetting(node, "members");
  const single = isReplicated
    ? { kind: "relational-database" }
    : { kind: node.kind, settings: type.role === "external" ? {} : { instances: 1 } };
  const nodes: DesignNode[] = [
    { id: journey.source, kind: "client" },
    { id: "front", kind: "load-balancer" },
    { id: "caller", kind: "service" },
    { id: node.id, ...single },
  ];
  const call = { ...connect("caller", node.id), settings: { mode: "synchronous" } };
  return {
    ...design,
    nodes: indexById(nodes),
    edges: indexById([connect(journey.source, "front"), connect("front", "caller"), call]),
    journeys: indexById([unrouted]),
  };
}

/** Adds an empty store beside the failed component, and a fallback to another job's database. */
export function withUselessStores(design: Design, { effects }: PreparedCurveball): Design {
  const id = effects[0]?.target ?? "";
  const callers = edgesTo(design, id).map(({ source }) => source);
  if (callers.length === 0) return design;
  const { kind = "" } = design.nodes.get(id) ?? {};
  // A replica that its primary calls isn't empty.
  const isSameKind = isStateful(design, id) && kind !== "read-replica";
  const nodes = [
    { id: "empty", kind: isSameKind ? kind : "object-storage" },
    { id: "unrelated", kind: "relational-database", name: "Billing DB" },
    { id: "billing-job", kind: "worker", name: "Billing job" },
  ];
  const calls = callers.flatMap((source) => [
    connect(source, "empty"),
    { ...connect(source, "unrelated"), settings: { condition: "fallback" } },
  ]);
  return draw(design, nodes, [...calls, connect("billing-job", "unrelated")]);
}
