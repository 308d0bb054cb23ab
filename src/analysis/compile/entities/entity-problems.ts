import type { Entity } from "#src/core/design/entities/entity.ts";
import { childSteps, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { EntityProblem } from "#src/core/results/entity-report.ts";
import { maxBy, unique } from "#src/core/util/collections.ts";
import { postOrder } from "#src/core/util/graph.ts";
import { required } from "#src/core/util/required.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { entitiesAt, holderNodes } from "../resolve/holder-nodes.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { type EntityCopy, hasFailures } from "./entity-copies.ts";
import { dataNodesRead, journeyVisits, keepsData, nodeOfRoutine, normalCalls, normalSteps } from "./journey-visits.ts";
import { usersOf, writePathsOf } from "./write-paths.ts";

/** Whether a node holds an entity, or has unknown contents that the entity's writes reach. */
export function mayHold(compiled: CompiledDesign, entity: Entity, node: ResolvedNode): boolean {
  if (holderNodes(compiled.resolved, entity.id).has(node)) return true;
  if (!keepsData(node) || entitiesAt(compiled.resolved, node).length > 0) return false;
  return writePathsOf(compiled, entity).writersOf(node).length > 0;
}

/** Finds where an entity doesn't arrive, and where its copies can diverge. */
export function entityProblems(
  compiled: CompiledDesign,
  entity: Entity,
  copies: readonly EntityCopy[],
): readonly EntityProblem[] {
  if (copies.length === 0 || hasFailures(compiled)) return [];
  const [readers, writers] = [usersOf(compiled, entity, "read"), usersOf(compiled, entity, "write")];
  const empty = copies.filter(({ filledBy }) => filledBy.type === "nothing").map(({ node }) => node);
  // An empty replica only repeats the problem of its primary.
  const causes = empty.filter((node) => {
    const origin = holderNodes(compiled.resolved, entity.id).get(node) ?? node;
    return origin === node || !empty.includes(origin);
  });
  return [
    ...causes.map(({ node }): EntityProblem => ({ type: "never-filled", node: node.id })),
    ...readers.flatMap((journey) => missingHolder(compiled, entity, journey, false)),
    ...(empty.length < copies.length ? writers : []).flatMap((each) => missingHolder(compiled, entity, each, true)),
    ...readers.flatMap((journey) => emptyFallbacks(compiled, entity, journey)),
    ...writers.flatMap((journey) => dualWrite(compiled, entity, journey)),
  ];
}

function missingHolder(compiled: CompiledDesign, entity: Entity, journey: number, isWrite: boolean): EntityProblem[] {
  const visits = journeyVisits(compiled)[journey] ?? [];
  const nodes = unique(visits.flatMap((visit) => (visit.isWrite === isWrite && visit.node) || []));
  if (nodes.some((node) => mayHold(compiled, entity, node))) return [];
  const reached = nodes.filter(keepsData).map(({ node }) => node.id);
  return [{ type: "no-holder", journey: required(compiled.model.journeyIds[journey], "journey"), reached }];
}

export type EmptyFallback = Extract<EntityProblem, { type: "empty-fallback" }>;

/** Finds the fallbacks that can't serve a journey's reads. The design must have no failures. */
export function findEmptyFallbacks(compiled: CompiledDesign): readonly EmptyFallback[] {
  return [...compiled.resolved.design.entities.values()].flatMap((entity) =>
    usersOf(compiled, entity, "read").flatMap((journey) => emptyFallbacks(compiled, entity, journey)),
  );
}

function emptyFallbacks(compiled: CompiledDesign, entity: Entity, journey: number): readonly EmptyFallback[] {
  const { model, resolved } = compiled;
  const holds = (node: ResolvedNode): boolean => mayHold(compiled, entity, node);
  const problems = new Map<string, EmptyFallback>();
  const check = (step: Program): void => {
    if (step.op !== "fallback") return;
    for (const { call } of normalCalls(step.otherwise)) {
      const edge = resolved.edges[model.calls[call]?.edge ?? -1];
      if (edge?.condition !== "fallback") continue;
      const attempts = normalCalls(step.attempt).map((each) => each.call);
      const targets = dataNodesRead(compiled, [call]).filter(keepsData);
      const [first] = targets;
      if (first === undefined || targets.some(holds) || !dataNodesRead(compiled, attempts).some(holds)) continue;
      const ids = { journey: required(model.journeyIds[journey], "journey"), edge: edge.edge.id, node: first.node.id };
      problems.set(ids.edge, { type: "empty-fallback", ...ids });
    }
  };
  for (const routine of model.routines) if (routine.journey === journey) forEachStep(routine.program, check);
  return [...problems.values()];
}

/** These make their writes all happen, or all be undone. */
const coordinators: ReadonlySet<string> = new Set(["two-phase-commit", "saga-orchestrator"]);

/** Finds the most durable holders that one request writes itself. Targets that a router chooses from count as one. */
function dualWrite(compiled: CompiledDesign, entity: Entity, journey: number): readonly EntityProblem[] {
  const { model, resolved } = compiled;
  const holders = holderNodes(resolved, entity.id);
  const programOf = (routine: number): Program => required(model.routines[routine], "routine").program;
  const calleeOf = (call: number): number => model.calls[call]?.routine ?? -1;
  const calleesOf = (routine: number): readonly number[] =>
    normalCalls(programOf(routine)).map(({ call }) => calleeOf(call));
  const written = new Map<number, readonly ResolvedNode[]>();
  const writtenBy = (step: Program): readonly ResolvedNode[] => {
    if (step.op === "call" || step.op === "send") return written.get(calleeOf(step.call)) ?? [];
    const parts = (step.op === "fallback" ? normalSteps(step) : childSteps(step)).map(writtenBy);
    const isEither = step.op === "choice" || step.op === "route" || step.op === "lookup";
    return isEither ? (maxBy(parts, ({ length }) => length) ?? []) : unique(parts.flat());
  };
  const writtenAt = (routine: number): readonly ResolvedNode[] => {
    const node = nodeOfRoutine(compiled, routine);
    const holder = node === null || node.kind.role === "cache" ? undefined : holders.get(node);
    if (holder !== undefined) return model.routines[routine]?.operation === "write" ? [holder] : [];
    // A log passes a write on until it succeeds.
    if (node?.kind.role === "broker" || node?.kind.role === "store" || coordinators.has(node?.kind.id ?? "")) return [];
    return writtenBy(programOf(routine));
  };
  const entry = required(model.journeys[journey], "journey").routine;
  for (const routine of postOrder([entry], calleesOf)) written.set(routine, writtenAt(routine));
  const nodes = (written.get(entry) ?? []).map(({ node }) => node.id);
  return nodes.length < 2
    ? []
    : [{ type: "dual-write", journey: required(model.journeyIds[journey], "journey"), nodes }];
}
