import type { AnalysisModel, RoutingPolicy } from "#src/core/engine/model/analysis-model.ts";
import { delay, hold, ModelBuilder, sequence, work } from "#tests/support/engine/build-model.ts";

/** A network of queues whose computed metrics are compared with a simulation. */
export interface NetworkCase {
  readonly name: string;
  readonly group: "exponential" | "line" | "balanced" | "held" | "closed" | "closed general" | "closed mixed";
  readonly model: AnalysisModel;
}

const distributions = [
  ["constant", 0],
  ["Erlang-4", 0.5],
  ["exponential", 1],
  ["hyperexponential c² = 4", 2],
] as const;

/**
 * Returns test networks: in series, load-balanced, with blocking I/O, and with a light, medium, or heavy fixed user
 * count.
 */
export function networkCases(): readonly NetworkCase[] {
  return [...tandemCases(), ...loadBalancedCases(), ...blockingCases(), ...closedCases()];
}

/** Three server pools in series, with 4, 8, and 2 servers. */
function tandemCases(): readonly NetworkCase[] {
  const servers = [4, 8, 2];
  return distributions.flatMap(([distribution, variability]) =>
    [0.6, 0.8, 0.9].map((utilization): NetworkCase => {
      const builder = new ModelBuilder();
      const stations = servers.map((count, index) =>
        builder.station(`s${index}`, { servers: count, serviceMs: count }),
      );
      const visit = sequence(...stations.map((station, index) => work(station, servers[index] ?? 1, variability)));
      builder.journey(utilization * 1000, builder.routine("client", visit));
      return {
        name: `4/8/2 servers, ${distribution}, ρ = ${utilization}`,
        group: variability === 1 ? "exponential" : "line",
        model: builder.build(),
      };
    }),
  );
}

/** A router in front of four services that share one database. */
function loadBalancedCases(): readonly NetworkCase[] {
  const policies: readonly RoutingPolicy[] = ["round-robin", "random"];
  return distributions
    .filter(([, variability]) => variability !== 1)
    .flatMap(([distribution, variability]) =>
      policies.flatMap((policy) =>
        [0.6, 0.85].map((utilization): NetworkCase => {
          const builder = new ModelBuilder();
          const store = builder.server("store", { serviceMs: 2 });
          const options = [0, 1, 2, 3].map((index) => {
            const service = builder.server(`service-${index}`, { serviceMs: 8, variability }, builder.call(store));
            return { fraction: 0.25, step: builder.call(service) };
          });
          builder.journey(utilization * 500, builder.routine("router", { op: "route", policy, options }));
          return {
            name: `${policy} over 4 services (${distribution}), one database, ρ = ${utilization}`,
            group: "balanced",
            model: builder.build(),
          };
        }),
      ),
    );
}

/** A service that blocks its thread during a call, followed by a call to another database. */
function blockingCases(): readonly NetworkCase[] {
  return distributions
    .filter(([, variability]) => variability !== 1)
    .map(([distribution, variability]): NetworkCase => {
      const builder = new ModelBuilder();
      const inner = builder.server("inner", { serviceMs: 1, variability });
      const pool = builder.station("service", { serviceMs: 4, servers: 16 });
      const service = builder.routine("service", hold(pool, delay(4, variability), builder.call(inner)));
      const after = builder.server("after", { serviceMs: 1, variability });
      builder.journey(700, builder.routine("client", sequence(builder.call(service), builder.call(after))));
      return { name: `blocking workers that call a database (${distribution})`, group: "held", model: builder.build() };
    });
}

function closedCases(): readonly NetworkCase[] {
  const twoTiers = (users: number, variability: number, group: NetworkCase["group"]): NetworkCase => {
    const builder = new ModelBuilder();
    const store = builder.server("store", { serviceMs: 20, variability });
    const service = builder.server("service", { serviceMs: 30, servers: 4, variability }, builder.call(store));
    builder.closedJourney(users, 500, builder.routine("client", builder.call(service)));
    return { name: `${users} users, 4 workers, one database, c² = ${variability ** 2}`, group, model: builder.build() };
  };
  const repair = (users: number): NetworkCase => {
    const builder = new ModelBuilder();
    const service = builder.server("service", { serviceMs: 30, servers: 2 });
    builder.closedJourney(users, 300, builder.routine("client", builder.call(service)));
    return { name: `${users} users, 2 servers`, group: "closed", model: builder.build() };
  };
  const pooled = (users: number): NetworkCase => {
    const builder = new ModelBuilder();
    const store = builder.server("store", { serviceMs: 20 });
    const pool = builder.station("service", { serviceMs: 30, servers: 4 });
    const service = builder.routine("service", hold(pool, delay(30, 1), builder.call(store)));
    builder.closedJourney(users, 500, builder.routine("client", builder.call(service)));
    return { name: `${users} users, 4 blocking workers`, group: "closed general", model: builder.build() };
  };
  return [
    ...[5, 20, 30, 60].map((users) => twoTiers(users, 1, "closed")),
    ...[5, 20].map(repair),
    ...[10, 25, 40].flatMap((users) => [0, 0.5, 2].map((v) => twoTiers(users, v, "closed general"))),
    ...[10, 25, 40].map(pooled),
    ...mixedCases(),
  ];
}

/** Networks with two journeys: one with a fixed user count, and one with a fixed rate or user count. */
function mixedCases(): readonly NetworkCase[] {
  const withOpenJourney = [5, 15, 30].map((ratePerSecond): NetworkCase => {
    const builder = new ModelBuilder();
    const [service, store] = [builder.station("service", { serviceMs: 30, servers: 4 }), builder.station("store")];
    builder.closedJourney(20, 500, builder.routine("users", sequence(work(service, 30), work(store, 20))));
    builder.journey(ratePerSecond, builder.routine("stream", work(store, 20), 1));
    return { name: `20 users plus ${ratePerSecond} req/s`, group: "closed mixed", model: builder.build() };
  });
  const twoClasses = [2, 8].map((userCount): NetworkCase => {
    const builder = new ModelBuilder();
    const [service, store] = [builder.station("service", { serviceMs: 30, servers: 4 }), builder.station("store")];
    builder.closedJourney(20, 500, builder.routine("slow", sequence(work(service, 30), work(store, 20))));
    const twice = sequence(work(service, 30), work(store, 20), work(store, 20));
    builder.closedJourney(userCount, 100, builder.routine("quick", twice, 1));
    return { name: `20 users plus ${userCount} faster users`, group: "closed mixed", model: builder.build() };
  });
  return [...withOpenJourney, ...twoClasses];
}
