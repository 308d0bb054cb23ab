import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { bundleForNode } from "../../../scripts/lib/bundle.mjs";
import { readExampleFiles } from "../../docs/pages.ts";
import { answer } from "../../e2e/support/analysis-pane.ts";
import { settledBoxOf } from "../../e2e/support/canvas.ts";
import { componentNode } from "../../e2e/support/editor.ts";
import { button } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { findFreePort } from "../../support/free-port.mjs";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/automation.md";
const file = "shop.line.txt";

test(guide, async ({ page }, { config }) => {
  // The folder also stands in for a checkout, so that the CLI serves the build under test.
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-guide-"));
  symlinkSync(resolve(config.metadata["folder"]), join(folder, "dist"));
  copyFileSync("package.json", join(folder, "package.json"));
  writeFileSync(join(folder, file), readExampleFiles(guide)[file] ?? "");

  const cli = await bundleForNode("src/cli/main.ts");
  const args = [cli, "open", file, "--watch", "--port", String(await findFreePort())];
  const env = { ...process.env, PLIMSOLL_CHECKOUT: `${folder}/` };
  const server = spawn(process.execPath, args, { cwd: folder, env, stdio: ["ignore", "pipe", "inherit"] });
  try {
    await page.goto(String(await once(server.stdout, "data")).replace("Plimsoll is open at ", ""));
    await expect(page.getByText(`Saved to ${file}`, { exact: true })).toBeVisible();
    await expect(answer(page)).toContainText(/Handles 4,000\sreq\/s and meets its SLO/);
    if (!(await page.locator(".cm-content").isVisible())) await button(page, "Text").click();
    await expect(page.locator(".cm-content")).toContainText("shop api x6");
    await settledBoxOf(componentNode(page, "Redis"));
    await saveScreenshot(page, "automation");
  } finally {
    await page.close();
    server.kill();
    rmSync(folder, { recursive: true });
  }
});
