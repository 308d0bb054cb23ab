// Builds the npm package: the editor in dist/editor, and the CLI and library in dist/node. npm runs this script before
// packing, which includes installs from a Git URL.
import "./lib/node-version.mjs";
import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { ensureInstalled } from "./install.mjs";
import { buildForNode } from "./lib/bundle.mjs";
import { root } from "./lib/processes.mjs";

// npm also runs this script after installing the repository's own dependencies, when no build is needed.
const { npm_command: command = "", INIT_CWD: from = root, npm_config_global: isGlobal } = process.env;
if (["install", "ci"].includes(command) && relative(root, from) === "" && isGlobal !== "true") process.exit(0);

await ensureInstalled({ quiet: true });
const folder = join(root, "dist/node");
// Vite can load only after the install.
const { build } = await import("vite");

// The editor comes first, because the Node bundle imports its icons, fonts, and data files.
await build({
  configFile: join(root, "vite.config.ts"),
  root: join(root, "src"),
  logLevel: "warn",
  build: { outDir: join(root, "dist/editor") },
});

rmSync(folder, { recursive: true, force: true });
const entries = { plimsoll: "src/cli/main.ts", api: "src/api/api.ts" };
await buildForNode(entries, folder, true);
const typeFiles = globSync("src/api/*types.ts", { cwd: root }).sort();
const declarations = typeFiles.map((file) => readFileSync(join(root, file), "utf8"));
writeFileSync(join(folder, "api.d.ts"), declarations.join("\n").replace(/^(?:import|export) type [{*][^;]*;\n/gm, ""));
