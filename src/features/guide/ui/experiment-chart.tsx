import type { SolvedExperiment } from "#src/analysis/what-if/optimization-experiment.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { formatUtilization } from "#src/core/util/format.ts";
import { explainExperiment } from "#src/features/guide/model/experiments/describe-experiment.ts";
import { optimizations } from "#src/features/guide/model/experiments/optimizations.ts";
import styles from "./experiment-chart.module.css";

/** Vertical coordinates are in pixels. Horizontal coordinates are percentages of the width. */
const top = 18;
const bottom = 88;

/** Plots a component's utilization for each value that an experiment tested, such as each replica count. */
export function ExperimentChart({ experiment }: { readonly experiment: SolvedExperiment }) {
  const { curve, amount, before, after } = experiment;
  const { formatAmount } = optimizations[experiment.optimization];
  const amounts = curve.map((point) => point.amount);
  const [minAmount, maxAmount] = [Math.min(...amounts), Math.max(...amounts)];
  const maxUtilization = maxOf(curve, ({ utilization }) => utilization, utilizationTarget);
  const x = (value: number) => `${2 + (96 * (value - minAmount)) / (maxAmount - minAmount)}%`;
  const y = (utilization: number) => bottom - ((bottom - top) * utilization) / maxUtilization;
  const formatPoint = (value: number, utilization: number) =>
    `${formatAmount(value)}: ${formatUtilization(utilization)} utilization`;
  return (
    <svg className={styles["chart"]} height={bottom + 22} role="img" aria-label={explainExperiment(experiment)}>
      <line className={styles["floor"]} x2="100%" y1={bottom} y2={bottom} />
      <line className={styles["safe"]} x2="100%" y1={y(utilizationTarget)} y2={y(utilizationTarget)} />
      {curve.slice(1).map((to, index) => {
        const from = curve[index] ?? to;
        return (
          <line
            key={to.amount}
            className={styles["curve"]}
            x1={x(from.amount)}
            y1={y(from.utilization)}
            x2={x(to.amount)}
            y2={y(to.utilization)}
          />
        );
      })}
      <text x="100%" y={y(utilizationTarget) - 7} textAnchor="end">
        Utilization target: {formatUtilization(utilizationTarget)}
      </text>
      <g className={before.utilization > utilizationTarget ? styles["near"] : undefined}>
        <circle cx={x(minAmount)} cy={y(before.utilization)} r={4} />
        <text y={bottom + 18}>{formatPoint(minAmount, before.utilization)}</text>
      </g>
      <g className={styles["proposed"]}>
        <circle cx={x(amount)} cy={y(after.utilization)} r={5} />
        <text x="100%" y={bottom + 18} textAnchor="end">
          {formatPoint(amount, after.utilization)}
        </text>
      </g>
    </svg>
  );
}
