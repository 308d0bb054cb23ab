// npm run docs: regenerates the schema and the generated sections of docs/ by running the docs tests in write mode.
import "./lib/node-version.mjs";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { testWithPlaywright, testWithVitest } from "./lib/runners.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
await ensureInstalled();
const env = { PLIMSOLL_DOCS: "write" };
process.exitCode = await runSteps([
  {
    name: "pages and schema",
    run: () => testWithVitest(["tests/docs/docs.test.ts", "tests/docs/generated-sections.test.ts"], { env }),
  },
  { name: "predictions for real software", run: () => testWithVitest(["tests/models/real-software"], { env }) },
  {
    name: "keyboard shortcut list",
    run: () => testWithPlaywright(["-c", "tests/e2e", "listed-keys"], env),
  },
]);
