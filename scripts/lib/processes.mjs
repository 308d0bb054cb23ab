import { spawn } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

export const root = fileURLToPath(new URL("../../", import.meta.url));

/**
 * Runs a script with the current Node binary and waits for it to exit. The child inherits stdout and stderr. `quiet`
 * sends both to stderr, and `capture` returns them as `output`.
 * @param {string} script path of the script
 * @param {readonly string[]} args
 * @param {{ quiet?: boolean, capture?: boolean, cwd?: string, env?: NodeJS.ProcessEnv }} [options]
 * @returns {Promise<{ code: number, output: string }>}
 */
export function runNode(script, args, options = {}) {
  return run(process.execPath, [script, ...args], options);
}

/**
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ quiet?: boolean, capture?: boolean, cwd?: string, env?: NodeJS.ProcessEnv, shell?: boolean }} [options]
 * @returns {Promise<{ code: number, output: string }>}
 */
export function run(command, args, options = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, {
      cwd: options.cwd ?? root,
      env: { ...process.env, ...options.env },
      shell: options.shell ?? false,
      stdio: options.capture ? ["ignore", "pipe", "pipe"] : ["ignore", options.quiet ? 2 : "inherit", "inherit"],
    });
    const stop = killOnExit(child);
    let output = "";
    const collect = (/** @type {Buffer} */ chunk) => {
      output += chunk.toString("utf8");
    };
    child.stdout?.on("data", collect);
    child.stderr?.on("data", collect);
    child.on("error", reject);
    child.on("close", (code) => {
      stop();
      resolve({ code: code ?? 1, output });
    });
  });
}

/**
 * Kills the child when this process exits. A terminal signals both processes, but a supervisor signals only the parent.
 * @param {import("node:child_process").ChildProcess} child
 * @returns {() => void} a function that removes the handlers
 */
function killOnExit(child) {
  const kill = () => child.kill("SIGTERM");
  const stop = (/** @type {NodeJS.Signals} */ signal) => {
    kill();
    process.exit(signal === "SIGINT" ? 130 : 143);
  };
  process.on("exit", kill);
  process.on("SIGINT", stop);
  process.on("SIGTERM", stop);
  return () => {
    process.off("exit", kill);
    process.off("SIGINT", stop);
    process.off("SIGTERM", stop);
  };
}

/**
 * Returns the path of a package's bin script. Running it directly with Node is portable and starts faster than `npx`.
 * @param {string} packageName
 * @param {string} [command] selects a bin script if the package has several
 */
export function resolveBin(packageName, command = packageName) {
  const manifestPath = join(root, "node_modules", packageName, "package.json");
  const manifest = JSON.parse(readFileSync(manifestPath, "utf8"));
  const bin = typeof manifest.bin === "string" ? manifest.bin : manifest.bin[command];
  return join(dirname(manifestPath), bin);
}

/**
 * Returns true if the module is the process's entry point, rather than an import.
 * @param {string} moduleUrl the module's import.meta.url
 */
export function isMainModule(moduleUrl) {
  const entryPath = process.argv[1];
  return entryPath !== undefined && pathToFileURL(realpathSync(entryPath)).href === moduleUrl;
}
