import { bench, describe } from "vitest";
import { assertRatio, measuredOnce, once, printRows } from "./support/ratios.ts";
import { measureSimulationSpeed } from "./support/simulation-speed.ts";

describe("simulator events per CPU second", () => {
  bench(
    "compared with a minimal loop, and by the number of requests in flight",
    measuredOnce(() => {
      const { single, twenty, singleOfC, twentyOfC, growth } = measureSimulationSpeed();
      printRows("Events per CPU second, relative to a minimal M/M/1 loop on a bare heap:", [
        ["M/M/1 with all statistics", single],
        ["20 services in a chain", twenty],
      ]);
      if (singleOfC === null || twentyOfC === null) {
        console.log("\nSkipped the comparison with C because no C compiler is installed.");
      } else {
        printRows("Events per CPU second, relative to a minimal C implementation of the same services:", [
          ["M/M/1 with network latency", singleOfC],
          ["20 services in a chain", twentyOfC],
        ]);
        // The simulator was measured at 0.31 and 0.55 times the speed of C. The C code supports only one component type
        // and computes one mean.
        assertRatio("C speed relative to the simulator, M/M/1", 1 / singleOfC, 4.5);
        assertRatio("C speed relative to the simulator, 20 services", 1 / twentyOfC, 2.6);
      }
      printRows("CPU time per event, relative to 100 requests in flight:", [
        ["requests in flight", "ratio", "ratio of logarithms"],
        ...growth.map(({ users, ratio, ratioOfLogarithms }) => [String(users), ratio, ratioOfLogarithms]),
      ]);
      // The simulator must reach 50% (one queue) and 25% (20 services) of a minimal event loop's speed. It was measured
      // as 1.3 to 1.6 and 1.4 to 2.6 times slower, depending on how V8 optimizes the loop.
      assertRatio("bare loop speed relative to the simulator, M/M/1", 1 / single, 2);
      assertRatio("bare loop speed relative to the simulator, 20 services", 1 / twenty, 4);
      for (const { users, ratio, ratioOfLogarithms } of growth) {
        assertRatio(`an event with ${users} requests in flight`, ratio, ratioOfLogarithms);
      }
    }),
    once,
  );
});
