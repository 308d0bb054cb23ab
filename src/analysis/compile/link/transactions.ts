import { callsOf, childSteps } from "#src/core/engine/flow/program-walk.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { edgesForJourney } from "../resolve/call-conditions.ts";
import { callsOnPath } from "../resolve/call-paths.ts";
import { applicableEdges } from "../resolve/call-plan.ts";
import type { PlanContext } from "../resolve/plan-context.ts";
import { emptyProgram, sequenceOf } from "../resolve/program-steps.ts";
import { operationOver } from "../resolve/read-write-operations.ts";
import type { ResolvedDesign, ResolvedEdge } from "../resolve/resolved-design.ts";
import { routingFractions } from "../resolve/routing-fractions.ts";
import { routeToShard, shardsBehind } from "../resolve/shard-routes.ts";

type Request = Pick<PlanContext, "journeyId" | "operation">;

interface VisitPlan extends Request {
  /** The visited node's own server pool, or null if it has none. */
  readonly station: number | null;
  poolOf(edge: number | undefined): number | null;
  edgeOf(call: number): number | undefined;
  /** Plans the visit with these outgoing edges. */
  build(edges: readonly ResolvedEdge[]): Program;
}

/** Plans a visit so that each of its transactions keeps one connection, from the first of its edges that has a pool. */
export function planTransactions(resolved: ResolvedDesign, edges: readonly ResolvedEdge[], plan: VisitPlan): Program {
  const members = nextTransaction(edges, plan);
  const edge = members.find(({ connectionPool }) => connectionPool !== null) ?? members[0];
  if (edge === undefined) return plan.build(edges);
  return routeToServer(resolved, edge, { ...plan, operation: operationOver(edge, plan.operation) }, (pinnedEdge) => {
    const held = edges.map((other) =>
      members.includes(other) ? { ...other, isHeld: true as const, pinnedEdge } : other,
    );
    return withTransaction(planTransactions(resolved, held, plan), {
      callerStation: plan.station,
      includes: (call) => members.some(({ index }) => index === plan.edgeOf(call)),
      connect: (body) => withConnections([plan.poolOf(edge.index), plan.poolOf(pinnedEdge)], body),
    });
  });
}

/**
 * Returns the edges of a request's next transaction that has no connection yet: those to one target that set
 * `transaction`. Empty if there is none. A transaction without a pool or pooler has no effect.
 */
function nextTransaction(edges: readonly ResolvedEdge[], request: Request): readonly ResolvedEdge[] {
  const role = edges[0]?.source.kind.role;
  if (role === "broker" || role === "cache" || !edges.some(({ transaction }) => transaction)) return [];
  const pending = applicableEdges(edges, request).filter(
    ({ transaction, isHeld, mode, batch }) => transaction && !isHeld && mode === "synchronous" && batch === 1,
  );
  const pooled = pending.findLast(({ connectionPool, target }) => connectionPool ?? target.expectations.pooling);
  return pending.filter(({ target, path }) => target === pooled?.target && path === pooled.path);
}

function isRouted({ mode, condition }: ResolvedEdge): boolean {
  return mode === "synchronous" && condition !== "fallback";
}

/**
 * Picks the pooler's edge whose server connection a transaction or session uses, and passes its index to `step`. It
 * passes nothing if the edge's target isn't a pooler or has no database for the request.
 */
export function routeToServer(
  { outgoing }: ResolvedDesign,
  { target, path }: ResolvedEdge,
  request: Request,
  step: (server?: number) => Program,
): Program {
  const edges = target.expectations.pooling === undefined ? [] : (outgoing[target.index] ?? []);
  const servers = applicableEdges(callsOnPath(edgesForJourney(edges, request.journeyId), path), request).filter(
    isRouted,
  );
  if (servers.length < 2) return step(servers[0]?.index);
  const byShard = routeToShard(shardsBehind(edges) ?? [], servers, "hash", ({ index }) => step(index));
  if (byShard !== null) return byShard;
  const fractions = routingFractions(target, servers, "hash");
  const options = servers.map((server, index) => ({ fraction: fractions[index] ?? 0, step: step(server.index) }));
  return { op: "route", policy: "hash", options };
}

/** Restricts a pooler's edges to the one whose server connection the caller already has, if there is one. */
export function pinEdges(edges: readonly ResolvedEdge[], pinnedEdge: number | undefined): readonly ResolvedEdge[] {
  if (pinnedEdge === undefined) return edges;
  return edges.flatMap((edge) => (edge.index === pinnedEdge ? { ...edge, isHeld: true } : isRouted(edge) ? [] : edge));
}

/** Acquires a connection from each pool in order, and keeps them while `body` runs. */
export function withConnections(pools: readonly (number | null)[], body: Program): Program {
  return pools.reduceRight<Program>(
    (inner, station) => (station === null ? inner : { op: "hold", station, body: inner }),
    body,
  );
}

interface Transaction {
  readonly callerStation: number | null;
  includes(call: number): boolean;
  /** Wraps the transaction's steps in the connections that it keeps. */
  connect(body: Program): Program;
}

/**
 * Wraps the steps from a transaction's first call to its last, on each path that makes such a call. The caller's own
 * work moves inside, because a design doesn't say how it's divided among the calls.
 */
function withTransaction(visit: Program, { callerStation, includes, connect }: Transaction): Program {
  const isCall = (step: Program): boolean => callsOf(step).some(({ call, isSync }) => isSync && includes(call));
  const contains = (step: Program): boolean => isCall(step) || childSteps(step).some(contains);
  const isOwnWork = (step: Program): boolean =>
    step.op === "delay" ||
    step.op === "work" ||
    (step.op === "hold" && step.station === callerStation && !contains(step));

  /** `work` is the caller's work that hasn't run yet. `hasThread` is true at the start of a blocking request. */
  const wrap = (step: Program, work: readonly Program[], hasThread = false): Program => {
    if (!contains(step)) return sequenceOf([...work, step]);
    if (step.op === "sequence") return wrapSequence(step.steps, work, hasThread);
    if (step.op === "hold") return { ...step, body: wrap(step.body, work, step.station === callerStation) };
    if (step.op === "choice")
      return { ...step, options: step.options.map((option) => ({ ...option, step: wrap(option.step, work) })) };
    if (step.op === "route" && work.length === 0)
      return { ...step, options: step.options.map((option) => ({ ...option, step: wrap(option.step, work) })) };
    if (step.op === "lookup" && !isCall(step))
      return { ...step, hit: wrap(step.hit, work), miss: wrap(step.miss, work) };
    if (step.op === "fallback" && !contains(step.otherwise)) return { ...step, attempt: wrap(step.attempt, work) };
    if (step.op === "fallback" && !contains(step.attempt))
      return sequenceOf([...work, { ...step, otherwise: wrap(step.otherwise, []) }]);
    if (step.op === "repeat" && step.meanCalls < 1) {
      const options = [
        { probability: step.meanCalls, step: step.step },
        { probability: 1 - step.meanCalls, step: emptyProgram },
      ];
      return wrap({ op: "choice", options }, work);
    }
    return connect(sequenceOf([...work, step]));
  };

  const wrapSequence = (steps: readonly Program[], pending: readonly Program[], hasThread: boolean): Program => {
    const [first, last] = [steps.findIndex(contains), steps.findLastIndex(contains)];
    const served = hasThread ? 0 : steps.findIndex((step) => step.op !== "delay" && isOwnWork(step));
    const start = served < 0 ? first : Math.min(served, first);
    const end = steps.findIndex((step, index) => index >= start && !isOwnWork(step));
    const own = steps
      .slice(start, end)
      .map(
        (step, index): Program =>
          hasThread && index === 0 && step.op === "delay" ? { ...step, isService: true } : step,
      );
    const work = [...pending, ...own];
    const span = steps.slice(first, last + 1);
    const inside = first === last ? wrap(sequenceOf(span), work) : connect(sequenceOf([...work, ...span]));
    return sequenceOf([...steps.slice(0, start), ...steps.slice(end, first), inside, ...steps.slice(last + 1)]);
  };

  return wrap(visit, []);
}
