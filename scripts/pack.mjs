// Builds what the package holds: the editor into dist/editor, command line and library into dist/node. npm runs it before it packs,
// and so for whoever installs from a git address.
import "./lib/node-version.mjs";
import { copyFileSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { ensureInstalled } from "./install.mjs";
import { buildInto } from "./lib/build-into.mjs";
import { buildForNode } from "./lib/bundle.mjs";
import { root } from "./lib/processes.mjs";

// npm runs it as well when the checkout gets its own packages, where nothing is packed.
const { npm_command: command = "", INIT_CWD: from = root, npm_config_global: isGlobal } = process.env;
if (["install", "ci"].includes(command) && relative(root, from) === "" && isGlobal !== "true") process.exit(0);

await ensureInstalled({ quiet: true });
const code = await buildInto(join(root, "dist/editor"));
if (code !== 0) process.exit(code);

const folder = join(root, "dist/node");
const licences = "third-party-licences.md";
rmSync(folder, { recursive: true, force: true });
await buildForNode({ plimsoll: "src/cli/main.ts", api: "src/api/api.ts" }, folder, licences);
copyFileSync(join(root, "src/api/types.ts"), join(folder, "api.d.ts"));
