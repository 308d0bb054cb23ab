import { catalog, kindDirectory } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveClosedAtLoad } from "#src/core/engine/solve/closed-journeys.ts";
import { findMaxLoad } from "#src/core/engine/solve/limits/saturation-loads.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { isUnsolved, solveFlows } from "#src/core/engine/solve/solve-flows.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";

/** The factor for changing the time unit. It isn't a power of two, which would hide rounding errors. */
const timeFactor = 3.7;
/** The solver stops iterating at a relative change of 1e-9. */
const relativeTolerance = 1e-5;
/** Queueing delays below this fraction of the service time are negligible, so approximations may disagree on them. */
const negligibleWait = 1e-6;

/**
 * Describes each violated invariant, or returns null if the design has no solution. The invariants are:
 * - Changing the time unit changes no result.
 * - Adding a server never increases a component's queueing delay.
 * - There's no queueing at near-zero load.
 */
export function findInvariantViolations(file: string): readonly string[] | null {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) return [`unreadable: ${JSON.stringify(read.problem)}`];
  const compiled = compileDesign(read.value, catalog);
  if (!compiled.ok) return [`failed to compile: ${JSON.stringify(compiled.problem)}`];
  const { model } = compiled.value;
  const prepared = prepareModel(model);
  if (!prepared.ok) return null;
  const limit = findMaxLoad(prepared.value) ?? 1;
  const solution = solve(model, 0.8 * limit);
  // The invariants don't apply to a solution that's reported as not converged.
  if (!converges(prepared.value, solution.load)) return [];
  // Users with no think time and no latency have an undefined rate, so their callees have an undefined load.
  if (
    model.journeys.some(
      ({ closed }, index) => closed !== null && (solution.journeys[index]?.distribution?.meanMs ?? 0) === 0,
    )
  )
    return [];
  const violations = [...timeUnitViolations(model, solution), ...idleViolations(model, limit * 1e-9)];
  // Skip the extra-server check if anything limits traffic. An extra server would let more through, which can lengthen
  // queues downstream and at blocked callers. The listed component types have a built-in limit, circuit breaker, or
  // blocking I/O.
  if (
    !/queueLimit|patienceMs|contention|coherency|timeoutMs|hedgeAfterMs|rateLimit|connectionPool|circuitBreaker|holdsWorker|rate-limiter|websocket-gateway|circuit-breaker|serverless-function/.test(
      file,
    )
  )
    violations.push(...extraServerViolations(model, solution));
  return violations;
}

function converges(model: PreparedModel, load: number): boolean {
  const closed = solveClosedAtLoad(model, load);
  const flows = solveFlows(closed.prepared, load);
  // The solution then has the offered load, which needs no iteration.
  if (isUnsolved(flows)) return true;
  const isSettled = flows.breakers.every(({ termination }) => termination !== "unsettled");
  return closed.converged && flows.converged && flows.evaluation.unconverged.length === 0 && isSettled;
}

function solve(model: AnalysisModel, load: number): Solution {
  const prepared = prepareModel(model);
  if (!prepared.ok) throw new Error("A model that was prepared once failed to prepare again");
  return solveModel(prepared.value, load, { details: false });
}

/** Converts a model to another time unit, using the unit suffixes of its field names. */
function rescaleTime(model: AnalysisModel): AnalysisModel {
  return JSON.parse(JSON.stringify(model), (key: string, value: unknown) => {
    if (typeof value !== "number") return value;
    if (key.endsWith("Ms") || key === "ms") return value / timeFactor;
    return key.endsWith("PerSecond") ? value * timeFactor : value;
  });
}

function timeUnitViolations(model: AnalysisModel, before: Solution): readonly string[] {
  const after = solve(rescaleTime(model), before.load);
  return [
    ...before.stations.flatMap((station, index) => {
      const other = after.stations[index];
      const name = model.nodeIds[model.stations[index]?.node ?? -1];
      return [
        ...unless(
          isClose(station.utilization, other?.utilization ?? Number.NaN, 1),
          `${name}: utilization changes with the time unit`,
        ),
        ...unless(
          (station.meanWaitMs === null) === ((other?.meanWaitMs ?? null) === null) &&
            isClose(station.meanWaitMs ?? 0, (other?.meanWaitMs ?? 0) * timeFactor, station.meanServiceMs),
          `${name}: the queueing delay of ${station.meanWaitMs} ms is ${(other?.meanWaitMs ?? Number.NaN) * timeFactor} ms in another time unit`,
        ),
      ];
    }),
    ...before.journeys.flatMap((journey, index) => {
      const other = after.journeys[index];
      return [
        ...unless(
          isClose(
            journey.completedPerSecond * timeFactor,
            other?.completedPerSecond ?? Number.NaN,
            journey.offeredPerSecond,
          ),
          `${model.journeyIds[index]}: throughput changes with the time unit`,
        ),
        ...unless(
          isClose(journey.distribution?.meanMs ?? 0, (other?.distribution?.meanMs ?? 0) * timeFactor, 0),
          `${model.journeyIds[index]}: the mean of ${journey.distribution?.meanMs} ms is ${(other?.distribution?.meanMs ?? 0) * timeFactor} in another unit`,
        ),
      ];
    }),
  ];
}

function idleViolations(model: AnalysisModel, load: number): readonly string[] {
  return solve(model, load).stations.flatMap((station, index) => {
    const { servers = 1, queues = 1, node = -1, dispatch, batch } = model.stations[index] ?? {};
    // At near-zero load, the probability of queueing is about the load itself. The exception is a batch, which waits
    // to fill.
    const isAlone = dispatch !== "hash" && batch === undefined;
    const isFree = station.offeredUtilization * servers * queues < 1e-6 && isAlone;
    return unless(
      !isFree || (station.meanWaitMs ?? 0) <= 1e-4 * station.meanServiceMs + negligibleWait,
      `${model.nodeIds[node]}: queueing delay of ${station.meanWaitMs} ms at near-zero load`,
    );
  });
}

function extraServerViolations(model: AnalysisModel, before: Solution): readonly string[] {
  const solveWithExtraServer = (isSelected: (index: number) => boolean): Solution =>
    solve(
      {
        ...model,
        stations: model.stations.map((station, index) =>
          isSelected(index) ? { ...station, servers: station.servers + 1 } : station,
        ),
      },
      before.load,
    );
  const after = solveWithExtraServer(() => true);
  return before.stations.flatMap((station, index) => {
    const maxWait = (station.meanWaitMs ?? 0) * (1 + relativeTolerance) + negligibleWait * station.meanServiceMs;
    const waitIn = ({ stations }: Solution) => stations[index]?.meanWaitMs ?? Number.NaN;
    if (station.saturated || waitIn(after) <= maxWait) return [];
    // Extra servers upstream can make arrivals burstier and add queueing here, so retry with an extra server only here.
    const wait = waitIn(solveWithExtraServer((other) => other === index));
    const name = model.nodeIds[model.stations[index]?.node ?? -1];
    return unless(
      wait <= maxWait,
      `${name}: queueing delay is ${station.meanWaitMs} ms, but ${wait} ms with one more server per queue`,
    );
  });
}

function isClose(first: number, second: number, scale: number): boolean {
  return (
    Math.abs(first - second) <=
    relativeTolerance * Math.max(Math.abs(first), Math.abs(second), negligibleWait * scale, 1e-300)
  );
}

function unless(condition: boolean, violation: string): readonly string[] {
  return condition ? [] : [violation];
}
