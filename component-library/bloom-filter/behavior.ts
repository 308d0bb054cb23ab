import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import { serveThenCall } from "#src/core/component-api/visit-programs.ts";
import { falsePositiveRatio } from "#src/core/engine/caching/bloom-filter.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { BloomFilterSettings } from "./settings.ts";

/** Forwards all writes, and reads whose key may exist. A read whose key is definitely absent ends at the filter. */
export function visit(context: VisitContext<BloomFilterSettings>): Program {
  if (context.operation === "write") return serveThenCall(context);
  const forwardedRatio = forwardedReadRatio(context.settings);
  if (forwardedRatio === 1) return serveThenCall(context);
  return context.serve({
    op: "choice",
    options: [
      { probability: forwardedRatio, step: context.callsInOrder() },
      { probability: 1 - forwardedRatio, step: context.nothing() },
    ],
  });
}

/** Returns the fraction of reads that are forwarded: true positives plus false positives. */
function forwardedReadRatio({ elements, bits, hashes, presentRatio }: BloomFilterSettings): number {
  return presentRatio + (1 - presentRatio) * falsePositiveRatio(elements, bits, hashes);
}
