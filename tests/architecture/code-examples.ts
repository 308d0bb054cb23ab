import type { AcceptedExample, RejectedExample } from "./import-examples.ts";

const pure = "src/core/engine/arrivals.ts";
const pane = "src/editor/canvas/note.tsx";
const unitTest = "src/core/util/format.test.ts";
const e2eTest = "tests/e2e/draw.spec.ts";

/** Some strings are split so that this file doesn't itself violate the code rules that it tests. */
export const rejectedCode: readonly RejectedExample[] = [
  [pure, "const u = Math.random();", "pass in a seeded Random"],
  [pure, `const u = Math["random"]();`, "pass in a seeded Random"],
  [pure, "const { random } = Math;", "don't destructure Math"],
  ["src/core/design/ids.ts", "const id = crypto.randomUUID();", "pass in the ID"],
  ["src/core/design/change.ts", "const at = Date.now();", "pass in the time"],
  ["src/analysis/compile/report.ts", "const at = new Date().toISOString();", "pass in the time"],
  ["src/features/interview/model/round.ts", "const at = Date();", "pass in the time"],
  ["component-library/cache/definition.ts", "const at = performance.now();", "pass in the time"],
  ["src/analysis/risks/rank.ts", "const at = globalThis.Date.now();", "globalThis exposes"],
  ["src/io/csv.ts", "const text = ratio.toLocaleString();", "system locale"],
  ["src/io/csv.ts", "names.sort((a, b) => a.localeCompare(b));", "system locale"],
  ["src/io/csv.ts", "const text = new Intl.NumberFormat().format(1);", "system locale"],
  [pane, "element.innerHTML = text;", "parses text as HTML"],
  [pane, `element.insertAdjacentHTML("beforeend", text);`, "parses text as HTML"],
  [pane, "const note = <p dangerouslySetInnerHTML={{ __html: text }} />;", "parses text as HTML"],
  [pane, `const run = new Function("a", text);`, "parses text as code"],
  ["src/editor/workers/analysis.ts", "eval(text);", "parses text as code"],
  [pure, `const isFitted = accuracy.model.startsWith("M/G/c");`, "use a field"],
  [pane, "const isGuess = /^Guessed because/.test(guess.reason);", "use a field"],
  ["src/analysis/risks/rank.ts", `const isAboutCalls = title.endsWith(" calls");`, "use a field"],
  [unitTest, `it.only("adds", () => {});`, "disables tests"],
  [unitTest, `describe.skip("add", () => {});`, "disables tests"],
  [unitTest, `it.skipIf(isSlow)("adds", () => {});`, "disables tests"],
  [e2eTest, `test.describe.only("x", () => {});`, "disables tests"],
  [e2eTest, `test.fixme("x", () => {});`, "disables tests"],
  [pure, `// ${"TO" + "DO"}: later`, "finish the work"],
  [pure, "const a = 1;\n".repeat(400), "402 lines"],
  ["src/editor/widgets/tip.css", "color: light-dark(#7c3aed, #b79cff);", "var(--in-light"],
  ["README.md", `Open /${"ho"}me/ann/designs/shop.json`, "one machine or registry"],
  [pure, `const path = "/${"wo"}rk/main";`, "one machine or registry"],
  ["package-lock.json", `"${"resol"}ved": "http://10.0.0.1/react.tgz",`, "one machine or registry"],
  ["package-lock.json", `https://${"regis"}try.example.org/react`, "one machine or registry"],
];

export const acceptedCode: readonly AcceptedExample[] = [
  [pure, "const u = Math.floor(random.next());"],
  [pure, "const at = new Date(timestampMs).toISOString();"],
  [pure, "const step = { process: 1, window: windowMs };"],
  ["src/io/csv.ts", `names.sort((a, b) => a.localeCompare(b, "en"));`],
  [pane, "element.textContent = text;"],
  [pane, `const clause = problem.message.replace(/[.]$/, "");`],
  ["src/editor/session/clock.ts", "export const now = () => Date.now();"],
  ["src/features/interview/state/clock.ts", "export const now = () => Date.now();"],
  [unitTest, `it.each([1])("adds %d", () => {});`],
  ["README.md", "See https://www.rfc-editor.org/rfc/rfc9110 and docs/home/page."],
];
