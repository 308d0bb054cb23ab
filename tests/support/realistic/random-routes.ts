import { catalog } from "#library/catalog.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import type { Design } from "#src/core/design/document.ts";
import type { RouteCall, RouteEntry } from "#src/core/design/route.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";

/** Lists the callers that each journey reaches with their current calls, or with the entries that `change` returns. */
export function withListedCallers(
  design: Design,
  change: (entry: RouteEntry) => readonly RouteEntry[] = (entry) => [entry],
): Design {
  const callers = new Set([...design.edges.values()].map(({ source }) => source));
  const journeys = [...design.journeys.values()].map(({ guessed: _, route: _route, ...journey }) => {
    const callsOf = (caller: string) => journeyCallsOf(design, catalog, journey.id, caller);
    const reached = reachableFrom([journey.source], (caller) =>
      callsOf(caller).flatMap(({ edge }) => design.edges.get(edge)?.target ?? []),
    );
    const route = [...reached].flatMap((caller) =>
      callers.has(caller) ? change({ caller, calls: callsOf(caller) }) : [],
    );
    return [journey.id, { ...journey, ...(route.length > 0 && { route }) }] as const;
  });
  return { ...design, journeys: new Map(journeys) };
}

/** Gives a design valid routes that list most callers, with calls moved, repeated, removed, labeled, or parallel. */
export function withRandomRoutes(design: Design, seed: number): Design {
  const random = seededRandom(seed);
  // A change can remove a cache lookup that another call needs, or make a loop infinite.
  for (let attempt = 0; attempt < 20; attempt++) {
    const routed = withListedCallers(design, ({ caller, calls }) => {
      if (random.below(4) === 0) return [];
      const isServer = catalog.get(design.nodes.get(caller)?.kind ?? "")?.role === "server";
      return [{ caller, calls: isServer ? changeCalls(calls, random) : calls }];
    });
    if (compileDesign(routed, catalog).ok) return routed;
  }
  throw new Error(`Seed ${seed} gives no valid routes for ${design.name}`);
}

function changeCalls(calls: readonly RouteCall[], random: Random): readonly RouteCall[] {
  const changed = calls.flatMap(({ parallel: _, ...call }): readonly RouteCall[] => {
    const variants: readonly (readonly RouteCall[])[] = [
      [],
      [{ ...call, operation: "read" }, call],
      [{ ...call, calls: 0.5 }],
      [{ ...call, calls: 2 }],
      [{ ...call, label: "check status" }],
      [{ ...call, label: "load details" }],
    ];
    return variants[random.below(12)] ?? [call];
  });
  if (random.below(3) === 0) changed.reverse();
  const first = random.below(changed.length + 1);
  if (first + 1 >= changed.length) return changed;
  return changed.map((call, index) => (index === first || index === first + 1 ? { ...call, parallel: 1 } : call));
}
