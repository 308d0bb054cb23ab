// npm run fidelity: measures each model's accuracy and the differences between the analytic model and the simulation,
// then regenerates the accuracy tables and docs/reference/fidelity.md.
import "./lib/node-version.mjs";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { checkWith } from "./lib/runners.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
await ensureInstalled();
process.exitCode = await runSteps([
  {
    name: "compare the analytic model with the simulation",
    run: () =>
      checkWith(
        "vitest",
        ["run", "tests/slow/two-solvers.test.ts", "tests/models/refinement/hard-cases.slow.test.ts"],
        {
          PLIMSOLL_PROVE: "full",
          PLIMSOLL_FIDELITY: "write",
        },
      ),
  },
  {
    name: "measure model accuracy and write the results",
    run: () => checkWith("vitest", ["run", "tests/slow/fidelity.test.ts"], { PLIMSOLL_FIDELITY: "write" }),
  },
  {
    name: "format",
    run: () =>
      checkWith("@biomejs/biome", [
        "check",
        "--write",
        "tests/models/accuracy/published/accuracy-table.json",
        "tests/models/accuracy/published/hard-cases.json",
        "tests/models/accuracy/published/solver-differences.json",
      ]),
  },
]);
