import { expect, test } from "vitest";
import { findModelGaps } from "#src/analysis/compile/refinement/find-model-gaps.ts";
import { correlatedDelayCases } from "../accuracy/correlated-delay-cases.ts";
import { client, type DesignText, present, reportOf, serves } from "../design-reports.ts";
import correlatedDelays from "../tables/correlated-delays.json" with { type: "json" };
import forkJoins from "../tables/fork-join.json" with { type: "json" };
import queues from "../tables/ggc-simulated.json" with { type: "json" };
import { tolerancePercent } from "./hard-cases.ts";

interface Case {
  readonly name: string;
  readonly design: DesignText;
  readonly truth: { readonly mean: number; readonly p99: number };
}

const correlated = correlatedDelayCases()
  .filter(({ group }) => group !== "bursts")
  .map((each): Case => ({ ...each, truth: present(correlatedDelays.rows.find(({ name }) => name === each.name)) }));

function oneComponent(type: string, settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["target", type, settings]], edges: [["client", "target"]], ratePerSecond };
}

const scatterGathers = forkJoins.rows.flatMap(({ branches, mean, p99 }) =>
  forkJoins.utilizations.map(
    (rho, index): Case => ({
      name: `${branches} branches at ${rho}`,
      design: oneComponent("search-index", { ...serves(1), instances: branches, shardsAsked: branches }, 1000 * rho),
      truth: { mean: present(mean[index]), p99: present(p99[index]) },
    }),
  ),
);

const scvs: Readonly<Record<string, number>> = { D: 0, E4: 0.25, E2: 0.5, H2: 2, H4: 4 };
const pools = queues.rows
  .filter(({ A, S, c }) => A === "M" && S in scvs && c > 1)
  .map(
    ({ S, c, rho, Wq, T_p50_90_95_99_999: percentiles }): Case => ({
      name: `M/${S}/${c} at ${rho}`,
      design: oneComponent("service", serves(1, c, { variability: Math.sqrt(present(scvs[S])) }), 1000 * c * rho),
      truth: { mean: 1 + Wq, p99: present(percentiles[3]) },
    }),
  );

test.each([
  ["repeated calls and quorums", correlated],
  ["scatter-gather", scatterGathers],
  ["several servers", pools],
])("finds a gap if the formulas miss the simulated mean or p99: %s", (_, cases) => {
  expect(cases.length).toBeGreaterThan(10);
  const missed = cases.filter(({ design, truth }) => {
    const { analysis, journey } = reportOf(design);
    const isOff = (metric: "mean" | "p99"): boolean =>
      100 * Math.abs(present(journey().latencyMs[metric]) / truth[metric] - 1) > tolerancePercent;
    return (isOff("mean") || isOff("p99")) && findModelGaps(analysis, 1).length === 0;
  });
  expect(missed.map(({ name }) => name)).toEqual([]);
});
