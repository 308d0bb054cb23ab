import { catalog } from "#library/catalog.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { prepareCurveballs } from "#src/features/interview/model/curveballs/prepare-curveballs.ts";
import type { PreparedCurveball } from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { type AnalysisRequest, analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import type { AnalyzedDesign } from "#src/features/interview/model/evaluation/analyzed-design.ts";
import { evaluateRecovery, type Recovery } from "#src/features/interview/model/evaluation/evaluate-recovery.ts";
import { hintRepair } from "#src/features/interview/model/evaluation/failures/find-repair.ts";
import { isStateful } from "#src/features/interview/model/evaluation/failures/find-targets.ts";
import { hasSetting } from "#src/features/interview/model/evaluation/sketch/assume-settings.ts";
import { type Impact, impacts } from "#src/features/interview/model/questions/curveball-schema.ts";

function analyze(request: AnalysisRequest): AnalyzedDesign {
  const analyzed = analyzeRequest(request);
  if (analyzed === null) throw new Error("The design can't be analyzed");
  return analyzed;
}

export const eventsFor = (request: AnalysisRequest): readonly PreparedCurveball[] =>
  prepareCurveballs(analyze(request), request);

/** Returns the predictions that count as right, best first. */
export const outcomesOf = ({ prediction }: PreparedCurveball): readonly Impact[] =>
  prediction?.answer.type === "choice" ? prediction.answer.right.flatMap((index) => impacts[index] ?? []) : [];

export const recoveryOf = (request: AnalysisRequest, event: PreparedCurveball, design = request.design): Recovery =>
  evaluateRecovery({ ...request, design }, { ...event, spec: request.spec });

export const hintOf = (
  request: AnalysisRequest,
  event: PreparedCurveball,
  design = request.design,
): string | undefined => hintRepair({ ...request, design, active: { ...event, spec: request.spec } })?.text;

const connect = (source: string, target: string): DesignEdge => ({ id: `${source}--${target}`, source, target });

function draw(design: Design, nodes: readonly DesignNode[], edges: readonly DesignEdge[]): Design {
  return {
    ...design,
    nodes: indexById([...design.nodes.values(), ...nodes]),
    edges: indexById([...design.edges.values(), ...edges]),
  };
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
