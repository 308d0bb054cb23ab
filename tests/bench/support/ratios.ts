/** Measured values by name. Lower is better. */
export type Costs = Readonly<Record<string, number>>;

interface Comparison {
  readonly title: string;
  /** The name of the baseline commit or the peer. */
  readonly reference: string;
  readonly measure: () => Costs | Promise<Costs>;
  readonly measureReference: () => Costs | Promise<Costs>;
  readonly maxRatio?: number;
  /** Runs both measurements at once instead of in turn. */
  readonly isSimultaneous?: boolean;
}

/** On shared cores, the ratio between two runs of the same code varies by about 20%. */
const maxRegressionRatio = 1.3;
const minRounds = Number(process.env["PLIMSOLL_ROUNDS"] ?? 1);
const maxExtraRounds = 3;

/**
 * Repeats two measurements, prints their ratios, and throws if one exceeds the limit. It uses each value's minimum,
 * because other processes only add time, and runs extra rounds before it fails.
 */
export async function compareCosts(comparison: Comparison): Promise<void> {
  const { title, reference, measure, measureReference, maxRatio = maxRegressionRatio } = comparison;
  const [ours, theirs]: [Costs[], Costs[]] = [[], []];
  const names = () => Object.keys(ours[0] ?? {});
  const lowest = (rounds: Costs[], name: string) => Math.min(...rounds.map((costs) => costs[name] ?? Number.NaN));
  const ratioOf = (name: string) => lowest(ours, name) / lowest(theirs, name);
  const failures = () => names().filter((name) => !(ratioOf(name) > 0 && ratioOf(name) <= maxRatio));
  do {
    const [own, other] = comparison.isSimultaneous
      ? await Promise.all([measure(), measureReference()])
      : [await measure(), await measureReference()];
    ours.push(own);
    theirs.push(other);
  } while (ours.length < minRounds + (failures().length > 0 ? maxExtraRounds : 0));

  const rows = names().map((name) => {
    const values = [lowest(ours, name), lowest(theirs, name), ratioOf(name), maxRatio];
    return [`  ${name}`, ...values.map((value) => value.toFixed(2))];
  });
  console.log(["", ...[[title, "measured", reference, "ratio", "limit"], ...rows].map(formatRow)].join("\n"));
  if (failures().length > 0)
    throw new Error(`${title} exceeds its limit relative to ${reference}: ${failures().join("; ")}`);
}

function formatRow([name = "", ...cells]: readonly string[]): string {
  return name.padEnd(56) + cells.map((cell) => cell.padStart(12)).join("");
}
