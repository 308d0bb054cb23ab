import type { Route } from "../route.ts";
import { checkId, type IdLookup } from "./check-id.ts";
import { type Path, quote, type ValidationErrorList } from "./validation-error.ts";

interface RouteTargets {
  readonly nodes: IdLookup;
  readonly edges: ReadonlyMap<string, { readonly source?: unknown; readonly drawnOnly?: unknown }>;
}

/** Checks that a route's callers exist and appear once, and that each call uses one of its caller's connections. */
export function checkRoute(
  route: Route,
  path: Path,
  { nodes, edges }: RouteTargets,
  errors: ValidationErrorList,
): void {
  const callers = new Set<string>();
  for (const [entryIndex, { caller, calls }] of route.entries()) {
    const callerPath = [...path, entryIndex, "caller"];
    checkId(caller, callerPath, nodes, "node", errors);
    if (callers.has(caller)) {
      const message = `The route lists ${quote(caller)} twice.`;
      errors.add({ code: "duplicate-id", path: callerPath, message, expected: "one list of calls for each caller" });
    }
    callers.add(caller);
    for (const [callIndex, { edge, of }] of calls.entries()) {
      const callPath = [...path, entryIndex, "calls", callIndex];
      checkId(edge, [...callPath, "edge"], edges, "edge", errors);
      if (of !== undefined) checkId(of, [...callPath, "of"], nodes, "node", errors);
      if (edges.get(edge)?.drawnOnly === true) {
        const message = `The edge ${quote(edge)} is display-only.`;
        errors.add({
          code: "not-allowed",
          path: [...callPath, "edge"],
          message,
          expected: "an edge that carries traffic",
        });
      }
      if (!nodes.has(caller) || (edges.get(edge)?.source ?? caller) === caller) continue;
      errors.add({
        code: "not-allowed",
        path: [...callPath, "edge"],
        message: `The edge ${quote(edge)} doesn't start at ${quote(caller)}.`,
        expected: "one of the caller's outgoing edges",
      });
    }
  }
}
