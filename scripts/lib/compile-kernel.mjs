import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "./processes.mjs";

const folder = join(root, "src/core/engine/simulation/kernel");
const cache = join(root, "node_modules/.cache/plimsoll");

/**
 * Only these functions, which run on every request, are inlined. A call costs about ten instructions, and inlined cold
 * code takes registers from the hot path. This saves a third of the time in `npm run bench -- simulation`.
 */
const hotFunctions = [
  /^entry\/advance$/,
  /^event-queue\/EventQueue#(schedule|hasNext)$/,
  /^frames\/Frames#(take|free)$/,
  /^machine\/Machine#(pushNext|spawn|spawnFor|spawnRoot|release)$/,
  /^interpreter\/(?!recordReturned|sentEnded)/,
  /^journeys\/(scheduleArrival|beginRequest|requestEnded)$/,
  /^calls\/(callPlain|callArrived|goBack)$/,
  /^visits\/(beginVisit|visitEnded)$/,
  /^stations\/(arrive|start|finishService|freeServerOf|leaveServer|startWaiting)$/,
  /^wait-queues\/(canStart|enqueue|leaveLine|takeNext|begin|drawDemand|openSpan|closeSpan)$/,
  /^station-state\/StationState#touch$/,
  /^quantile-sketch\/QuantileSketch#add$/,
  /^time-sampler\/TimeSampler#draw$/,
  /^random-stream\/RandomStream#(uniform|exponential)$/,
  /^natural-logarithm\/naturalLogarithm$/,
];

/**
 * Compiles the simulator kernel to WebAssembly with AssemblyScript. It uses the same sources as the JavaScript build,
 * except that a `.as` file overrides the `.ts` file of the same name. The result is cached until a source changes.
 * @param {{ isChecked?: boolean }} [options] `isChecked` builds a slower kernel that throws on errors that JavaScript
 * ignores, such as an out-of-bounds index
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
export async function compileKernel({ isChecked = false } = {}) {
  const path = join(cache, `kernel-${isChecked ? "checked" : "fast"}-${fingerprint()}.wasm`);
  if (existsSync(path)) return new Uint8Array(readFileSync(path));
  const binary = new Uint8Array(
    isChecked ? await runAssemblyScript([]) : await optimizeBinary(await runAssemblyScript(["--noAssert"])),
  );
  mkdirSync(cache, { recursive: true });
  const staging = `${path}.${process.pid}`;
  writeFileSync(staging, binary);
  renameSync(staging, path);
  return binary;
}

function fingerprint() {
  const hash = createHash("sha256");
  const sources = readdirSync(folder).filter((name) => /(?<!\.test)\.(?:ts|as)$/.test(name));
  const paths = [fileURLToPath(import.meta.url), join(root, "package-lock.json")];
  for (const path of [...paths, ...sources.sort().map((name) => join(folder, name))]) hash.update(readFileSync(path));
  return hash.digest("hex").slice(0, 16);
}

/**
 * @param {readonly string[]} extraFlags
 * @returns {Promise<Uint8Array>} a binary that includes function names
 */
async function runAssemblyScript(extraFlags) {
  const { default: asc } = await import("assemblyscript/asc");
  /** @type {Uint8Array | undefined} */
  let binary;
  /** @type {string[]} */
  const diagnostics = [];
  const options = ["--runtime=stub", "--optimizeLevel=3", "--shrinkLevel=0", "--converge", "--debug"];
  const { error } = await asc.main(
    ["entry.ts", "--outFile=kernel.wasm", "--disableWarning=210", ...options, ...extraFlags],
    {
      readFile: (/** @type {string} */ name, /** @type {string} */ base) => readSource(join(base, name)),
      writeFile: (/** @type {string} */ _name, /** @type {string | Uint8Array} */ contents) => {
        if (typeof contents !== "string") binary = contents;
      },
      listFiles: () => [],
      stderr: { write: (/** @type {string | Uint8Array} */ text) => diagnostics.push(String(text)) },
    },
  );
  if (error !== null || binary === undefined) throw new Error(`Failed to compile the kernel.\n${diagnostics.join("")}`);
  return binary;
}

/**
 * @param {string} name
 * @returns {string | null}
 */
function readSource(name) {
  const path = join(folder, name);
  if (dirname(path) !== folder) return null;
  const source = readIfExists(path.replace(/\.ts$/, ".as")) ?? readIfExists(path);
  return source === null ? null : rewriteImports(source);
}

/** @param {string} path */
function readIfExists(path) {
  return existsSync(path) ? readFileSync(path, "utf8") : null;
}

/**
 * AssemblyScript supports neither type-only imports nor file extensions in import paths.
 * @param {string} source
 */
function rewriteImports(source) {
  return source.replaceAll(/^import [^;]+;$/gm, (statement) =>
    statement
      .replace(/^import type /, "import ")
      .replaceAll(/([{,]\s*)type /g, "$1")
      .replace(/\.ts";$/, '";'),
  );
}

/** @param {Uint8Array} binary */
async function optimizeBinary(binary) {
  const { default: binaryen } = await import("assemblyscript/binaryen");
  const module = binaryen.readBinary(binary);
  const { MutableGlobals, SignExt, NontrappingFPToInt, BulkMemory, BulkMemoryOpt } = binaryen.Features;
  module.setFeatures(MutableGlobals | SignExt | NontrappingFPToInt | BulkMemory | BulkMemoryOpt);
  const names = Array.from(
    { length: module.getNumFunctions() },
    (_, index) => binaryen.getFunctionInfo(module.getFunctionByIndex(index)).name,
  );
  const stale = hotFunctions.filter((pattern) => !names.some((name) => pattern.test(name)));
  if (stale.length > 0) throw new Error(`No kernel function matches ${stale.join(", ")}. Update hotFunctions.`);
  for (const name of names) {
    if (hotFunctions.some((pattern) => pattern.test(name))) continue;
    binaryen.setPassArgument("no-inline", name);
    module.runPasses(["no-inline"]);
  }
  binaryen.setOptimizeLevel(3);
  binaryen.setShrinkLevel(0);
  binaryen.setDebugInfo(false);
  binaryen.setAlwaysInlineMaxSize(1000);
  binaryen.setFlexibleInlineMaxSize(1000);
  binaryen.setOneCallerInlineMaxSize(50_000);
  binaryen.setAllowInliningFunctionsWithLoops(true);
  module.optimize();
  module.optimize();
  if (module.validate() !== 1) throw new Error("The compiled kernel is not valid WebAssembly");
  return module.emitBinary();
}
