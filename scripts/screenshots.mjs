// npm run screenshots: builds the editor, follows the docs in a browser, and regenerates their images.
import "./lib/node-version.mjs";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { testWithPlaywright } from "./lib/runners.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
await ensureInstalled();
process.exitCode = await runSteps([
  { name: "screenshots", run: () => testWithPlaywright(["-c", "tests/screenshots"]) },
]);
