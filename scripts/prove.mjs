// npm run prove [-- name …]: the long proofs (engine against theory, tables and the other solver, at full length) and the long journeys,
// with a browser that is killed again and again; or the proofs, and "durability" and "killed-while-writing", whose file name holds a name.
import "./lib/node-version.mjs";
import { endWithParent } from "#src/server/starting.mjs";
import { ensureInstalled } from "./install.mjs";
import { hasRedis } from "./lib/has-redis.mjs";
import { runSteps, testWithPlaywright, testWithVitest } from "./lib/steps.mjs";

endWithParent();
await ensureInstalled();
const env = { PLIMSOLL_PROVE: "full" };
const names = process.argv.slice(2);
const inBrowser = ["durability", "killed-while-writing"];
const ofEngine = names.filter((name) => !inBrowser.includes(name));
const ofBrowser = names.length === 0 ? ["--grep", "@long"] : names.filter((name) => inBrowser.includes(name));
const needsRedis = "tests/prove/two-relays.prove.ts";
const lacksRedis = (names.length === 0 || names.some((name) => needsRedis.includes(name))) && !hasRedis();
const proofs = {
  name: "proofs",
  run: () => testWithVitest([...ofEngine, ...(lacksRedis ? [`--exclude=${needsRedis}`] : [])], { env }),
};
const journeys = {
  name: "long journeys in the browser",
  run: () => testWithPlaywright(["-c", "tests/e2e", ...ofBrowser], env),
};
const isWanted = (/** @type {boolean} */ isNamed) => names.length === 0 || isNamed;
process.exitCode = await runSteps(
  [...(isWanted(ofEngine.length > 0) ? [proofs] : []), ...(isWanted(ofBrowser.length > 0) ? [journeys] : [])],
  lacksRedis ? "the test of two relays did not run: there is no redis-server" : undefined,
);
