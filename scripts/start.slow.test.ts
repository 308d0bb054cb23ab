import { type ChildProcess, spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import manifest from "../package.json" with { type: "json" };
import { findFreePort } from "../tests/support/free-port.mjs";
import { isSupportedNodeVersion } from "./lib/node-version.mjs";
import { root } from "./lib/processes.mjs";

let folder = "";
let port = 0;
let running: ChildProcess[] = [];

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-start-"));
  for (const [name, title] of Object.entries({ one: "One", other: "Other" })) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, "index.html"), `<title>${title}</title>`);
  }
  port = await findFreePort();
});

afterEach(() => {
  for (const child of running) child.kill("SIGKILL");
  running = [];
  rmSync(folder, { recursive: true, force: true });
});

/** Runs `npm start` on an existing build. `waitForOutput` waits until stdout matches a pattern. */
function start(build: string) {
  const args = ["--skip-build", "--port", String(port), "--folder", join(folder, build)];
  const child = spawn(process.execPath, [join(root, "scripts/start.mjs"), ...args], { stdio: "pipe" });
  running.push(child);
  let output = "";
  child.stdout.on("data", (chunk: Buffer) => {
    output += chunk.toString("utf8");
  });
  const waitForOutput = (pattern: RegExp) => expect.poll(() => output, { timeout: 20_000 }).toMatch(pattern);
  return { child, says: waitForOutput };
}

describe("npm start on the preferred port", () => {
  it("waits while the same build uses the port, and serves after that process exits", async () => {
    const first = start("one");
    await first.says(new RegExp(`^Plimsoll is open at http://localhost:${port}/\n$`));
    const second = start("one");
    await second.says(
      new RegExp(`^Plimsoll is already open at http://localhost:${port}/ in another process\\. Waiting`),
    );
    first.child.kill("SIGINT");
    await second.says(new RegExp(`\nPlimsoll is open at http://localhost:${port}/\n$`));
    expect(await (await fetch(`http://localhost:${port}/`)).text()).toBe("<title>One</title>");
  });

  it("uses another port if a different build has the port, and warns that designs are stored per origin", async () => {
    const first = start("one");
    await first.says(/is open/);
    const second = start("other");
    await second.says(new RegExp(`designs saved at http://localhost:${port}/ are unavailable.*\nPlimsoll is open at`));
  });

  it("doesn't hang if the process on the port never responds", async () => {
    const silent = createServer(() => {});
    await new Promise<void>((resolve) => silent.listen(port, "127.0.0.1", resolve));
    await start("one").says(/are unavailable.*\nPlimsoll is open at/);
    silent.close();
  });
});

describe("supported Node.js versions", () => {
  it("match the engines field in package.json", () => {
    expect(manifest.engines.node).toBe(">=26");
    const versions = ["8.17.0", "20.19.0", "24.1.0", "25.9.0", "26.0.0", "27.1.0"];
    expect(versions.filter(isSupportedNodeVersion)).toEqual(["26.0.0", "27.1.0"]);
  });

  it.each(Object.values(manifest.scripts).flatMap((script) => /scripts\/[\w-]+\.mjs/.exec(script) ?? []))(
    "are checked by the first import of %s",
    (program) => {
      const [first] = readFileSync(join(root, program), "utf8").match(/^import .*$/m) ?? [];
      expect(first).toBe('import "./lib/node-version.mjs";');
    },
  );
});
