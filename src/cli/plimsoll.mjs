#!/usr/bin/env node
// The command `plimsoll`. The package holds it built; a checkout builds it whenever its sources have changed.
import { existsSync } from "node:fs";

const ofCheckout = new URL("../../scripts/cli.mjs", import.meta.url);
const built = new URL("../../dist/node/plimsoll.mjs", import.meta.url);
if (/^(?:$|--(?:rooms|origin|port)\b)/.test(process.argv[2] ?? "")) process.argv.splice(2, 0, "open");
await import((existsSync(ofCheckout) ? ofCheckout : built).href);
