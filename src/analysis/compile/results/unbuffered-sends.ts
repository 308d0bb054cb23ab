import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import type { ResolvedEdge } from "../resolve/resolved-design.ts";
import { flushesOf } from "./backlog-report.ts";

/**
 * Returns the async calls and optional publishes that nothing repeats if they fail. Replicas and caches catch up by
 * themselves.
 */
export function unbufferedSendsOf(compiled: CompiledDesign): readonly number[] {
  const { resolved, model } = compiled;
  const edgeOf = (call: number): ResolvedEdge | undefined => resolved.edges[model.calls[call]?.edge ?? -1];
  const sends = new Set<number>();
  for (const { program } of model.routines)
    forEachStep(program, (step) => {
      if (step.op === "send") sends.add(step.call);
      if (step.op !== "fallback" || step.attempt.op !== "call") return;
      const isIgnored = step.otherwise.op === "sequence" && step.otherwise.steps.length === 0;
      if (isIgnored && edgeOf(step.attempt.call)?.target.kind.role === "broker") sends.add(step.attempt.call);
    });
  for (const delivery of model.calls.keys()) for (const { call } of flushesOf(compiled, delivery)) sends.delete(call);
  return [...sends].filter((call) => {
    const { source, target } = edgeOf(call) ?? {};
    return (
      ["server", "router"].includes(source?.kind.role ?? "") && !["cache", "replica"].includes(target?.kind.role ?? "")
    );
  });
}
