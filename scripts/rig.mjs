// npm run rig [-- CASE …]: measures real HAProxy, nginx, PgBouncer, and Redis on loopback.
// See docs/reference/measurements.md.
import "./lib/node-version.mjs";
import { pathToFileURL } from "node:url";
import { ensureInstalled } from "./install.mjs";
import { bundleForNode } from "./lib/bundle.mjs";

await ensureInstalled({ quiet: true });
await import(pathToFileURL(await bundleForNode("tests/rig/main.ts")).href);
