import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { findReportViolations, hasConverged, sequentialViolations } from "./report-invariants.ts";

/** Load levels to solve, as multiples of the design's max load. If it has no max, they're multiples of peak load. */
const loadFactors = [0.5, 0.95, 1.4];

/**
 * Returns the invariants that a design violates at light load, heavy load, or overload. Returns null if the design has
 * an unbounded loop.
 */
export function findDesignViolations(file: string): readonly string[] | null {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) return [`parse failed: ${JSON.stringify(read.problem)}`];
  const prepared = prepareAnalysis(read.value, catalog);
  if (!prepared.ok) return [`compile failed: ${JSON.stringify(prepared.problem)}`];
  if (prepared.value.compiled.unboundedLoops.length > 0) return null;
  const limit = prepared.value.breaksFirst[0]?.load ?? 1;
  const reports = loadFactors.map((factor) => fullReportAt(prepared.value, catalog, factor * limit));
  const violations = reports.flatMap((report, level) =>
    findReportViolations(report).map((violation) => `at ${loadFactors[level]}× max load: ${violation}`),
  );
  const [light, heavy] = reports;
  if (light === undefined || heavy === undefined) throw new Error("Expected at least two load levels");
  // Invariants that relate metrics to each other apply only if the solver converged.
  const isHeld = hasConverged(light) && hasConverged(heavy);
  if (isHeld && !/queueLimit|maxInstances|patienceMs|timeoutMs|hedgeAfterMs|rateLimitPerSecond/.test(file)) {
    light.nodes.forEach((node, index) => {
      const later = heavy.nodes[index]?.utilization ?? 0;
      if (later < node.utilization - 1e-9)
        violations.push(`${node.id}: utilization falls from ${node.utilization} to ${later}`);
    });
    // Check the compiled model, because some component types make parallel calls or reject requests without any
    // setting.
    const programs = JSON.stringify(prepared.value.compiled.model.routines);
    if (!/"op":"(parallel|fallback|reject|limit)"/.test(programs))
      violations.push(...[light, heavy].flatMap((report) => report.journeys.flatMap(sequentialViolations)));
  }
  const again = prepareAnalysis(read.value, catalog);
  const bytes = JSON.stringify(heavy);
  if (!again.ok) violations.push("second compile failed");
  else violations.push(...differences(heavy, fullReportAt(again.value, catalog, (loadFactors[1] ?? 1) * limit), "$"));
  if (JSON.stringify(JSON.parse(bytes)) !== bytes) violations.push("report changed in a JSON round trip");
  return violations;
}

/**
 * Lists the differences between two reports. Numbers may differ by rounding error, because the solver reuses sums from
 * earlier loads. A CLI test checks that fresh runs are byte-identical.
 */
function differences(first: unknown, second: unknown, path: string): readonly string[] {
  if (typeof first === "number" && typeof second === "number") {
    // Tail probabilities are computed to about 1e-9, so smaller differences are rounding error.
    const isSame = Math.abs(first - second) <= 1e-8 * Math.max(Math.abs(first), Math.abs(second)) + 1e-12;
    return isSame ? [] : [`nondeterministic result: ${path} is ${first}, then ${second}`];
  }
  if (typeof first !== "object" || first === null || typeof second !== "object" || second === null)
    return first === second ? [] : [`nondeterministic result: ${path} is ${String(first)}, then ${String(second)}`];
  const keys = new Set([...Object.keys(first), ...Object.keys(second)]);
  return [...keys].flatMap((key) => differences(Reflect.get(first, key), Reflect.get(second, key), `${path}.${key}`));
}
