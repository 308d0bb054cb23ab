#!/usr/bin/env node
// Entry point for `plimsoll`. The package ships a prebuilt bundle. A source checkout rebuilds it if the sources
// changed.
import { existsSync } from "node:fs";

const checkoutScript = new URL("../../scripts/cli.mjs", import.meta.url);
const built = new URL("../../dist/node/plimsoll.mjs", import.meta.url);
if (/^(?:$|--(?:rooms|origin|port|watch)\b)/.test(process.argv[2] ?? "")) process.argv.splice(2, 0, "open");
await import((existsSync(checkoutScript) ? checkoutScript : built).href);
