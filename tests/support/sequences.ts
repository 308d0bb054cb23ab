import type { SequenceCall, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** Returns text such as `api(redis, db miss, [a & b], [50% c | 50% d])`. */
export function formatItems(items: readonly SequenceItem[], nameOf = ({ target }: SequenceCall) => target): string {
  const format = (item: SequenceItem): string => {
    if (item.type !== "call") {
      const isParallel = item.type === "parallel";
      const branches = item.branches.map(
        (branch) => (isParallel ? "" : `${Math.round(100 * branch.share)}% `) + formatItems(branch.items, nameOf),
      );
      return `[${branches.join(isParallel ? " & " : " | ")}]`;
    }
    const words = [nameOf(item), item.mode, item.condition, `x${roundToDigits(item.calls, 3)}`, item.omitted ?? ""];
    const text = words.filter((word) => !["sync", "always", "x1", ""].includes(word)).join(" ");
    return item.items.length === 0 ? text : `${text}(${formatItems(item.items, nameOf)})`;
  };
  return items.map(format).join(", ");
}
