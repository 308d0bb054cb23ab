// npm start [-- --port N] [--rooms] [--origin URL] [--strict-port] [--skip-build] [--folder F] [--temporary]
// Builds the app into F (default: dist) and serves it. --temporary deletes the folder when the server exits.
import "./lib/node-version.mjs";
import { existsSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { serve } from "#src/server/serve.mjs";
import { defaultPort, exitWithParent, isPort } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { buildInto } from "./lib/build-into.mjs";
import { root } from "./lib/processes.mjs";

const { values } = parseArgs({
  options: {
    port: { type: "string", default: defaultPort },
    rooms: { type: "boolean", default: false },
    origin: { type: "string" },
    "strict-port": { type: "boolean", default: false },
    "skip-build": { type: "boolean", default: false },
    folder: { type: "string", default: "dist" },
    temporary: { type: "boolean", default: false },
  },
});
const port = Number(values.port);
if (!isPort(port)) {
  console.error(`--port must be an integer from 1 to 65535, not "${values.port}".`);
  process.exit(2);
}

exitWithParent();
const folder = resolve(root, values.folder);
if (!values["skip-build"]) {
  await ensureInstalled();
  console.log("Building the app…");
  const code = await buildInto(folder);
  if (code !== 0) process.exit(code);
}
if (!existsSync(join(folder, "index.html"))) {
  console.error(`No build found in ${values.folder}. Run npm start without --skip-build.`);
  process.exit(1);
}

if (values.temporary) process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
const { rooms, origin } = values;
const startupError = await serve(folder, { port, rooms, origin, isStrict: values["strict-port"], log: console.log });
if (startupError !== null) {
  console.error(startupError);
  process.exit(1);
}
