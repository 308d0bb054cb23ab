import { setFlagsFromString } from "node:v8";

/**
 * For a command that is over in seconds, on Node 20; newer versions lack the first setting, and were not measured with the others. Each is
 * read anew where it acts: one that the collector reads once, such as that of concurrent marking, ends the process when it is changed.
 */
export function expectShortRun({ printsAll }: { readonly printsAll: boolean }): void {
  if (!process.versions.node.startsWith("20.")) return;
  // Optimising every function that has run for a moment takes as long as the analysis of a thousand parts. Hot loops are, a little later.
  setFlagsFromString("--interrupt-budget=1500000");
  // The quick compiler takes a function at once, not when a batch of them is full.
  setFlagsFromString("--no-baseline-batch-compilation");
  // So little survives a collection of young garbage that sharing it among threads costs more than doing it.
  setFlagsFromString("--no-parallel-scavenge");
  // The ways of all journeys leave much old garbage: it is collected when the heap has doubled, not at four times.
  if (printsAll) setFlagsFromString("--heap-growing-percent=100");
}
