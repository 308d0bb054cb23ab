#!/usr/bin/env node
// npm run --silent plimsoll -- COMMAND …: runs the CLI, rebundling it if its sources changed. Only the command itself
// writes to stdout.
import "./lib/node-version.mjs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { exitWithParent } from "#src/server/startup.mjs";
import { bundleForNode } from "./lib/bundle.mjs";
import { root } from "./lib/processes.mjs";

/** Exit status if the install or build fails. The CLI itself uses 0, 1, and 2. */
const EXIT_SETUP_FAILED = 70;

exitWithParent();
const bundle = await prepare();

// npm runs scripts in the repository root, but file arguments are relative to the caller's working directory.
if (process.env.npm_lifecycle_event === "plimsoll" && process.env.INIT_CWD) process.chdir(process.env.INIT_CWD);
process.argv.splice(1, 1, bundle);
await import(pathToFileURL(bundle).href);

async function install() {
  const { ensureInstalled } = await import("./install.mjs");
  await ensureInstalled({ quiet: true });
}

async function prepare() {
  try {
    if (process.argv[2] === "open" && !process.argv.includes("--help")) {
      await install();
      const { buildInto } = await import("./lib/build-into.mjs");
      if ((await buildInto(join(root, "dist"))) !== 0) throw new Error("The editor build failed.");
      process.env.PLIMSOLL_CHECKOUT = root;
    }
    return await bundleForNode("src/cli/main.ts", install);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return process.exit(EXIT_SETUP_FAILED);
  }
}
