import { createServer } from "node:http";
import { findFreePort } from "../support/free-port.mjs";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a link opens its page or view, and the presentation continues", async ({ page, context }) => {
  const nodes = [
    { id: "api", kind: "service", name: "API", position: { x: 0, y: 0 } },
    { id: "mail", kind: "service", name: "Mail", position: { x: 300, y: 0 }, link: "view:entry" },
  ];
  const views = [{ id: "entry", name: "Entry", members: ["api"] }];
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}/runbook`;
  const wiki = createServer((_, response) => response.end("Runbook")).listen(port, "127.0.0.1");
  try {
    await openHome(page);
    await dropFile(page, "shop.plimsoll.json", JSON.stringify({ format: "plimsoll", version: 1, nodes, views }));
    await componentNode(page, "API").click();
    await page.keyboard.press("Alt+k");
    await page.getByPlaceholder("Paste a URL").fill(url);
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "API")).toHaveAccessibleName(/Link: Open http/);

    await runCommand(page, "Present");
    await page.waitForFunction(() => document.fullscreenElement !== null);
    const opened = context.waitForEvent("page");
    await page.getByRole("button", { name: `Open ${url}` }).click();
    await expect(await opened).toHaveURL(url);
    await page.bringToFront();
    await page.getByRole("button", { name: "Open view Entry" }).click();
    await expect(componentNode(page, "Mail")).toBeHidden();
    await expect(page.locator("html")).toHaveAttribute("data-presenting");
  } finally {
    wiki.close();
  }
});
