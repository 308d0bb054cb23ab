// npm run test:browsers [-- BROWSER …]: runs the core flow in Chromium, Firefox, and WebKitGTK.
import "./lib/node-version.mjs";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { browserNames, crossBrowserSteps } from "./lib/cross-browser-steps.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
const names = process.argv.slice(2);
const unknown = names.find((name) => !browserNames.includes(name));
if (unknown !== undefined) {
  console.error(`Unknown browser "${unknown}". Choose from ${browserNames.join(", ")}.`);
  process.exit(2);
}
await ensureInstalled();
process.exitCode = await runSteps(crossBrowserSteps(names.length > 0 ? names : browserNames));
