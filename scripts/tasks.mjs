// node scripts/tasks.mjs TASK [FILE …] [--shard I/N]: runs the build, checks, or tests for an npm script of the same name.
// See docs/testing.md.
import "./lib/node-version.mjs";
import { parseArgs } from "node:util";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { planTask } from "./lib/plan-task.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
const steps = planOrExit();
await ensureInstalled();
process.exitCode = await runSteps(steps);

/** @returns {import("./lib/steps.mjs").Step[]} */
function planOrExit() {
  try {
    const { values, positionals } = parseArgs({ allowPositionals: true, options: { shard: { type: "string" } } });
    const [task = "", ...filters] = positionals;
    return planTask(task, { filters, shard: values.shard });
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const isUnknownOption = "code" in error && error.code === "ERR_PARSE_ARGS_UNKNOWN_OPTION";
    const advice =
      'The only option is --shard. For others, use "npx vitest run" or "npx playwright test -c tests/e2e".';
    console.error(isUnknownOption ? advice : error.message);
    return process.exit(2);
  }
}
