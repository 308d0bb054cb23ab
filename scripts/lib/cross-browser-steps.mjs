import { existsSync, rmSync } from "node:fs";
import { delimiter, join } from "node:path";
import { buildInto } from "./build-into.mjs";
import { root } from "./processes.mjs";
import { testWithPlaywright } from "./runners.mjs";

const desktopPackages = { Xvfb: "xvfb", xdotool: "xdotool", scrot: "scrot" };

/** @type {Record<string, { title: string, packageByProgram: Record<string, string> }>} */
const browsers = {
  chromium: { title: "Chromium", packageByProgram: {} },
  firefox: { title: "Firefox", packageByProgram: { "firefox-esr": "firefox-esr", ...desktopPackages } },
  webkit: { title: "WebKitGTK", packageByProgram: { WebKitWebDriver: "webkit2gtk-driver", ...desktopPackages } },
};

export const browserNames = Object.keys(browsers);

/**
 * @param {string} program
 * @returns {boolean}
 */
function isOnPath(program) {
  return (process.env["PATH"] ?? "").split(delimiter).some((folder) => existsSync(join(folder, program)));
}

/**
 * Returns a step for each browser that runs the core flow. A browser that isn't installed fails its step.
 *
 * @param {readonly string[]} names
 * @returns {import("./steps.mjs").Step[]}
 */
export function crossBrowserSteps(names = browserNames) {
  let folder = process.env["PLIMSOLL_E2E_FOLDER"];
  return Object.entries(browsers)
    .filter(([name]) => names.includes(name))
    .map(([name, { title, packageByProgram }]) => ({
      name: `core flow in ${title}`,
      async run() {
        const missing = Object.keys(packageByProgram).filter((program) => !isOnPath(program));
        if (missing.length > 0) {
          const command = `apt-get install ${missing.map((program) => packageByProgram[program]).join(" ")}`;
          const warning = `${title} wasn't tested, because the PATH has no ${missing.join(", ")}. On Debian, run "${command}".`;
          return { passed: 0, failed: 1, warnings: [warning] };
        }
        folder ||= await buildTemporarily();
        return testWithPlaywright(["-c", "tests/browsers", `--project=${name}`], { PLIMSOLL_E2E_FOLDER: folder });
      },
    }));
}

/** @returns {Promise<string>} a build folder that is deleted when this process exits */
async function buildTemporarily() {
  const folder = join(root, "node_modules", ".cache", "plimsoll", `browsers-${process.pid}`);
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  if ((await buildInto(folder)) !== 0) throw new Error("The build failed.");
  return folder;
}
