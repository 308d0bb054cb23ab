import { setFlagsFromString } from "node:v8";

/**
 * For a command that is over in seconds. Node 20 optimises every function that has run for a moment: of a design with a thousand parts
 * that takes as much processor time as the analysis, and most of that code never runs again. Loops that are really hot are optimised as
 * before, a little later. So little survives a collection of young garbage that sharing it among threads costs more than doing it, and the
 * old is collected when the heap has doubled, not at four times. Newer versions lack the first setting, and were not measured with the others.
 */
export function expectShortRun(): void {
  if (!process.versions.node.startsWith("20.")) return;
  setFlagsFromString("--interrupt-budget=1500000 --no-parallel-scavenge --heap-growing-percent=100");
}
