// npm run dev: the application from its sources, renewed on every change. Extra arguments go to Vite.
import "./lib/node-version.mjs";
import { endWithParent } from "#src/server/starting.mjs";
import { ensureInstalled } from "./install.mjs";
import { commandOf, runNode } from "./lib/processes.mjs";

endWithParent();
await ensureInstalled();
const { code } = await runNode(commandOf("vite"), process.argv.slice(2));
process.exit(code);
