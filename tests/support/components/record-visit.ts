import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";

interface VisitOptions {
  readonly operation?: "read" | "write";
  readonly outcome?: "hit" | "miss" | null;
  readonly hasOutgoingCalls?: boolean;
}

/**
 * Returns the steps that a component type runs for one request, as a string such as `serve(route hash)` or `serve()
 * then deliver each`. It stubs the model compiler so that each step is a named placeholder.
 */
export function recordVisit(kind: ComponentKind, raw: unknown, visit: VisitOptions = {}): string | null {
  const names = new WeakMap<Program, string>();
  const createPlaceholder = (name: string): Program => {
    const program: Program = { op: "sequence", steps: [] };
    names.set(program, name);
    return program;
  };
  const format = (program: Program): string => names.get(program) ?? formatProgram(program, format);
  const context: Omit<VisitContext<unknown>, "settings"> = {
    operation: visit.operation ?? "read",
    outcome: visit.outcome ?? null,
    hitRatio: null,
    refreshRatio: null,
    hasOutgoingCalls: visit.hasOutgoingCalls ?? true,
    serve: (after, subrequests = 1, work = 1, needed = subrequests) =>
      createPlaceholder(
        `serve(${after === undefined ? "" : format(after)})${subrequests === 1 ? "" : ` in ${subrequests} subrequests`}${needed === subrequests ? "" : `, ${needed} awaited`}${work === 1 ? "" : ` at ${Number(work.toPrecision(4))} times the work`}`,
      ),
    callsInOrder: () => createPlaceholder("calls in order"),
    routeToOne: (policy) => createPlaceholder(`route ${policy}`),
    callAll: () => createPlaceholder("call all"),
    callsForOutcome: (hitRatio) => createPlaceholder(`calls by outcome at ${Number(hitRatio.toPrecision(4))}`),
    deliver: (to) => createPlaceholder(`deliver ${to}`),
    refresh: (probability) => createPlaceholder(`refresh at ${Number(probability.toPrecision(4))}`),
    replicate: (synchronous) => createPlaceholder(synchronous ? "replicate and wait" : "replicate"),
    rejectIntentionally: (probability) => createPlaceholder(`reject at ${Number(probability.toPrecision(4))}`),
    pause: (meanMs) => createPlaceholder(`pause of ${Number(meanMs.toPrecision(4))} ms`),
    sequence: (...steps) => createPlaceholder(steps.map(format).join(" then ")),
    nothing: () => createPlaceholder("nothing"),
  };
  const program = kind.visit(raw, context);
  return program === null ? null : format(program);
}

/** Prints a sequence or a choice, the only operations that a component type may build. The compiler builds the rest. */
function formatProgram(program: Program, format: (program: Program) => string): string {
  switch (program.op) {
    case "sequence":
      return program.steps.map(format).join(" then ");
    case "choice":
      return `(${program.options.map(({ probability, step }) => `${Number(probability.toPrecision(4))}: ${format(step)}`).join(" or ")})`;
    default:
      throw new Error(
        `A component type can't build "${program.op}" directly. Use the VisitContext methods in behavior.ts.`,
      );
  }
}
