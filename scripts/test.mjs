// npm test: every check and every test but the long ones, closed by the line `N passed, N failed`. With --fast (npm run check): types,
// lint, only the tests that the change can reach, and the quickest journeys.
import "./lib/node-version.mjs";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { metaPolicy } from "#src/server/security-headers.mjs";
import { endWithParent } from "#src/server/starting.mjs";
import { ensureInstalled } from "./install.mjs";
import { beginOfChange, changeTouches } from "./lib/begin-of-change.mjs";
import { root, runNode } from "./lib/processes.mjs";
import { checkWith, runSteps, testWithPlaywright, testWithVitest } from "./lib/steps.mjs";

endWithParent();
await ensureInstalled();

const types = [
  { name: "types", run: () => checkWith("typescript", ["-p", "tsconfig.json"]) },
  {
    name: "types of the pure folders, without browser or Node",
    run: () => checkWith("typescript", ["-p", "src/tsconfig.pure.json"]),
  },
];
const lint = {
  name: "lint and format",
  run: () => checkWith("@biomejs/biome", ["check", "--error-on-warnings", "--max-diagnostics=50", "."]),
};

const buildStep = { name: "production build", run: build };
const journeys = (/** @type {readonly string[]} */ ...only) => ({
  name: "journeys in the browser",
  run: () => testWithPlaywright(["-c", "tests/e2e", ...only], { PLIMSOLL_E2E_FOLDER: "dist" }),
});

const whereFiguresComeFrom = ["src/analysis", "src/compile", "src/report", "src/design", "component-library"];
const figures = {
  name: "figures of the templates, as information",
  run: async () => {
    const { code } = await runNode(join(root, "scripts/compare-figures.mjs"), ["--brief"]);
    return { passed: 0, failed: code > 1 ? 1 : 0 };
  },
};

const fast = [
  ...types,
  lint,
  {
    name: "tests of what changed since the main branch",
    run: () => testWithVitest([`--changed=${beginOfChange()}`], { mayBeEmpty: true }),
  },
  ...(changeTouches(whereFiguresComeFrom) ? [figures] : []),
  buildStep,
  journeys("--grep", "@quick"),
];

const full = [
  ...types,
  lint,
  { name: "unused files, exports and packages", run: () => checkWith("knip", ["--no-progress"]) },
  { name: "tests", run: () => testWithVitest([], { env: { PLIMSOLL_TESTS: "short" } }) },
  buildStep,
  // Those that take long, or a whole browser down, belong to the proofs.
  journeys("--grep-invert", "@long"),
];

process.exitCode = await runSteps(process.argv.includes("--fast") ? fast : full);

/** The build passes when its page carries the content policy and nothing that the policy would refuse. */
async function build() {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  const count = await checkWith("vite", ["build", "--logLevel", "warn"]);
  if (count.failed > 0) return count;
  const page = readFileSync(join(root, "dist", "index.html"), "utf8").replaceAll("&#39;", "'");
  const hasInlineScript = /<script(?![^>]*\ssrc=)[^>]*>/.test(page);
  if (!page.includes(metaPolicy)) throw new Error("dist/index.html does not carry the content security policy.");
  if (hasInlineScript) throw new Error("dist/index.html holds an inline script, which the policy refuses.");
  return count;
}
