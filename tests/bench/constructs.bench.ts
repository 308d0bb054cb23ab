import { bench, describe } from "vitest";
import { reportAt } from "#src/core/compile/analyze.ts";
import { erlangC } from "#src/core/engine/queueing/erlang-formulas.ts";
import { analysisOf, DesignBuilder } from "./support/designs.ts";
import { measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

type AddCalls = (file: DesignBuilder, caller: string, name: string) => void;

const oneCall =
  (edge: Readonly<Record<string, unknown>>, node: Readonly<Record<string, unknown>> = {}): AddCalls =>
  (file, caller, name) => {
    file.edge(caller, file.service(name, node), edge);
  };
const twoCalls =
  (first: Readonly<Record<string, unknown>>, second: Readonly<Record<string, unknown>> = first): AddCalls =>
  (file, caller, name) => {
    file.edge(caller, file.service(`${name}a`), first);
    file.edge(caller, file.service(`${name}b`), second);
  };

/** Call patterns with one or two callees. Each is repeated `SYSTEMS` times behind one frontend. */
const constructs: Readonly<Record<string, AddCalls>> = {
  "plain call": oneCall({}),
  "three calls": oneCall({ calls: 3 }),
  "call with 50% probability": oneCall({ calls: 0.5 }),
  "cache lookup": (file, caller, name) => {
    file.edge(caller, file.node(`${name}c`, "cache", { hitRatio: 0.8 }));
    file.edge(caller, file.service(name));
  },
  "two sequential calls": twoCalls({}),
  "two parallel calls": twoCalls({ order: 1 }),
  "1-of-2 quorum": twoCalls({ order: 1, quorum: 1 }),
  fallback: twoCalls({ timeoutMs: 40 }, { condition: "fallback" }),
  "rare timeout": oneCall({ timeoutMs: 1000 }),
  "frequent timeout": oneCall({ timeoutMs: 20 }),
  "frequent timeout with two retries": oneCall({ timeoutMs: 20, retries: 2, backoffMs: 5 }),
  hedge: oneCall({ hedgeAfterMs: 15 }),
  "connection pool": oneCall({ connectionPool: 8 }),
  "circuit breaker": oneCall({ timeoutMs: 20, circuitBreaker: {} }),
  "bounded queue": oneCall({}, { queueLimit: 3 }),
  "three round-robin instances": oneCall({}, { instances: 3, dispatch: "round-robin" }),
  "rate limit": (file, caller, name) => {
    file.edge(caller, file.node(`${name}g`, "api-gateway", { rateLimitPerSecond: 500 }));
    file.edge(`${name}g`, file.service(name));
  },
};
const SYSTEMS = 20;
const RUNS = 5;
const WARM_UPS = 4;

/** The label of the call pattern in which the caller blocks a thread while it waits. */
const blockingLabel = "blocking call";

function design(addCalls: AddCalls, caller: Readonly<Record<string, unknown>>) {
  const file = new DesignBuilder();
  file.edge("client", file.service("front", { capacityPerSecond: 4000, concurrency: 20, latencyMs: 9 }));
  for (let system = 0; system < SYSTEMS; system++) {
    file.edge("front", file.service(`caller${system}`, caller));
    addCalls(file, `caller${system}`, `callee${system}`);
  }
  return file.design(90);
}

describe("cost of each construct", () => {
  bench(
    "time per node, relative to one Erlang C evaluation for 16 servers",
    measuredOnce(() => {
      let sum = 0;
      const evaluations = 20_000;
      const bareMs = medianCpuMs(RUNS, (run) => {
        for (let k = 0; k < evaluations; k++) sum += erlangC(16, 12 + ((k + run) % 1000) * 1e-3);
      });
      if (!(sum > 0)) throw new Error("Expected a positive wait probability");
      const bareMsEach = bareMs / evaluations;
      const rows: (string | number)[][] = [["construct", "Erlang C evaluations per node", "ratio to a plain call"]];
      let plain = 0;
      const measure = (name: string, addCalls: AddCalls, caller: Readonly<Record<string, unknown>>): void => {
        const analysis = analysisOf(design(addCalls, caller));
        for (let run = 0; run < WARM_UPS; run++) reportAt(analysis, 0.5 + run / 50);
        const ms = medianCpuMs(RUNS, (run) => void reportAt(analysis, 0.8 + run / 50));
        const each = ms / analysis.compiled.model.nodeIds.length / bareMsEach;
        plain ||= each;
        rows.push([name, each.toFixed(0), each / plain]);
      };
      for (const [name, addCalls] of Object.entries(constructs)) measure(name, addCalls, {});
      measure(blockingLabel, oneCall({}), { holdsWorkerWhileWaiting: true, concurrency: 16, latencyMs: 60 });
      printRows("report at a new load", rows);
    }),
    once,
  );
});
