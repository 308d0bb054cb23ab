import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, test } from "@playwright/test";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";
import { componentNode } from "../e2e/support/editor.ts";
import { findFreePort } from "../support/free-port.mjs";
import { readWhenIdle, startBrowserClock } from "./support/compare-editors.ts";

const maxDelayMs = 2000;

test("the delay until the canvas shows an edit to a watched file", async ({ browser, page }) => {
  const cli = await bundleForNode("src/cli/main.ts");
  // The folder also stands in for a checkout, so that the CLI serves the build under test.
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-watch-"));
  symlinkSync(resolve(test.info().config.metadata["folder"]), join(folder, "dist"));
  copyFileSync("package.json", join(folder, "package.json"));
  const file = join(folder, "shop.line.txt");
  writeFileSync(file, "web 1k/s -> api\n");
  const env = { ...process.env, PLIMSOLL_CHECKOUT: `${folder}/` };
  const args = [cli, "open", file, "--watch", "--port", String(await findFreePort())];
  const server = spawn(process.execPath, args, { env, stdio: ["ignore", "pipe", "inherit"] });
  try {
    await page.goto(String(await once(server.stdout, "data")).replace("Plimsoll is open at ", ""));
    await componentNode(page, "API").waitFor();
    await readWhenIdle(page, await startBrowserClock(browser));
    const startMs = Date.now();
    appendFileSync(file, "api -> redis\n");
    await componentNode(page, "Redis").waitFor();
    const delayMs = Date.now() - startMs;
    console.log(`\nWatched file to canvas: ${delayMs} ms (limit: ${maxDelayMs})`);
    expect(delayMs).toBeLessThanOrEqual(maxDelayMs);
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
});
