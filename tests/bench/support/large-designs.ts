import type { Design } from "#src/core/design/document.ts";
import { DesignBuilder, designOf } from "./designs.ts";

export function systems(count: number, ratePerSecond: (system: number) => number): Design {
  return repeatSystem(count, ratePerSecond, {
    kinds: { client: "client", balancer: "load-balancer", one: "service", two: "service", store: "key-value-store" },
    calls: [
      ["client", "balancer"],
      ["balancer", "one"],
      ["balancer", "two"],
      ["one", "store"],
      ["two", "store"],
    ],
  });
}

/** Builds five-component subsystems with a cached database and a queue, which most risk rules apply to. */
export function cachedSystems(count: number, ratePerSecond: (system: number) => number): Design {
  return repeatSystem(count, ratePerSecond, {
    kinds: { client: "client", app: "service", cache: "cache", store: "relational-database", queue: "queue" },
    calls: [
      ["client", "app"],
      ["app", "cache"],
      ["app", "store"],
      ["app", "queue"],
    ],
  });
}

interface System {
  readonly kinds: Readonly<Record<string, string>>;
  /** Pairs of caller and callee. */
  readonly calls: readonly (readonly [string, string])[];
}

function repeatSystem(count: number, ratePerSecond: (system: number) => number, { kinds, calls }: System): Design {
  const indices = Array.from({ length: count / Object.keys(kinds).length }, (_, index) => index);
  return designOf(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: indices.map((system) => ({
        id: `read-${system}`,
        source: `client-${system}`,
        ratePerSecond: ratePerSecond(system),
      })),
      nodes: indices.flatMap((system) => Object.entries(kinds).map(([id, kind]) => ({ id: `${id}-${system}`, kind }))),
      edges: indices.flatMap((system) =>
        calls.map(([source, target]) => ({
          id: `${source}-${target}-${system}`,
          source: `${source}-${system}`,
          target: `${target}-${system}`,
        })),
      ),
    }),
  );
}

/** Builds a ternary tree with one journey that visits every component, so the analysis can skip none. */
export function singleJourneyTree(count: number): Design {
  const file = new DesignBuilder();
  for (let index = 0; index < count - 1; index++) {
    const id = file.service(`s${index}`);
    file.edge(index === 0 ? "client" : `s${Math.floor((index - 1) / 3)}`, id);
  }
  return file.design(80);
}
