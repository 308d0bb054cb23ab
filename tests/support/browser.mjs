// Run `node tests/support/browser.mjs` to print the path of a Chromium that launches successfully.
import "../../scripts/lib/node-version.mjs";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright";
import { isMainModule, root, run, runNode } from "../../scripts/lib/processes.mjs";

const setupInstructions = `Couldn't launch Chromium. Do one of the following:
  - Set PLIMSOLL_CHROMIUM to the path of Chromium or Chrome.
  - Run "npx playwright install chromium".
  - Install the system package, for example with "apt-get install chromium" on Debian.`;

/**
 * Finds a Chromium that launches. If PLIMSOLL_CHROMIUM is set, only that path is tried. Otherwise the order is the
 * version pinned in the lock file, Playwright's, the system's, and Debian's package (installed if running as root).
 *
 * @returns {Promise<string>} the executable's path. Throws with setup instructions and the errors if none launches.
 */
export async function provideBrowser() {
  const configuredPath = process.env.PLIMSOLL_CHROMIUM;
  const sources = configuredPath
    ? [{ name: "PLIMSOLL_CHROMIUM", find: async () => configuredPath }]
    : [
        { name: "pinned package", find: unpackPinned },
        { name: "Playwright browser", find: async () => pathIfExists(chromium.executablePath()) },
        { name: "system browser", find: async () => findOnSystem() },
        { name: "Debian package", find: installFromDebian },
      ];
  const reasons = [];
  for (const { name, find } of sources) {
    try {
      const path = await find();
      if (path === null) continue;
      await launch(path);
      return path;
    } catch (error) {
      reasons.push(`${name}: ${error instanceof Error ? error.message.split("\n", 3).join(" ") : error}`);
    }
  }
  throw new Error([setupInstructions, ...reasons].join("\n"));
}

/** @param {string} executablePath */
async function launch(executablePath) {
  const browser = await chromium.launch({ executablePath, timeout: 60_000 });
  try {
    const page = await browser.newPage();
    await page.setContent("<title>Launch check</title>");
    if ((await page.title()) !== "Launch check") throw new Error("Chromium launched but didn't render the test page.");
  } finally {
    await browser.close();
  }
}

/**
 * The package unpacks into TMPDIR and reuses any file that it finds there, even a partial one. To avoid that, each
 * version unpacks into a staging folder that is renamed when complete.
 */
async function unpackPinned() {
  if (process.platform !== "linux" || process.arch !== "x64") return null;
  const manifest = join(root, "node_modules", "@sparticuz", "chromium", "package.json");
  if (!existsSync(manifest)) return null;
  const { version } = JSON.parse(readFileSync(manifest, "utf8"));
  const cache = join(root, "node_modules", ".cache", "plimsoll");
  const folder = join(cache, `chromium-${version}`);
  const executable = join(folder, "chromium");
  if (existsSync(executable)) return executable;

  mkdirSync(cache, { recursive: true });
  const staging = mkdtempSync(join(cache, "unpacking-"));
  try {
    const unpacked = await runNode(join(root, "tests", "support", "unpack-chromium.mjs"), [], {
      capture: true,
      env: { TMPDIR: staging },
    });
    if (unpacked.code !== 0) throw new Error(`Unpacking failed: ${unpacked.output.trim()}`);
    renameSync(staging, folder);
  } catch (error) {
    if (!existsSync(executable)) throw error;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  return executable;
}

function findOnSystem() {
  const names = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chromium-headless-shell"];
  const folders = (process.env.PATH ?? "").split(process.platform === "win32" ? ";" : ":");
  const paths = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  const macPath = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome";
  return [...paths, macPath].find((path) => existsSync(path)) ?? null;
}

async function installFromDebian() {
  if (process.getuid?.() !== 0 || !hasCommand("apt-get")) return null;
  for (const args of [["update"], ["install", "-y", "--no-install-recommends", "chromium"]]) {
    const { code, output } = await run("apt-get", args, { capture: true, env: { DEBIAN_FRONTEND: "noninteractive" } });
    if (code !== 0) throw new Error(output.trim().split("\n").slice(-3).join(" "));
  }
  return findOnSystem();
}

/** @param {string} command */
function hasCommand(command) {
  try {
    execFileSync(command, ["--version"], { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** @param {string} path */
function pathIfExists(path) {
  return existsSync(path) ? path : null;
}

if (isMainModule(import.meta.url)) {
  try {
    console.log(await provideBrowser());
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(1);
  }
}
