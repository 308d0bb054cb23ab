import { readFileSync } from "node:fs";
import { generateSketch } from "../support/realistic/generate-sketch.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { componentNodes, openEmptyDesign, settledBoxOf, wheelZoomTo } from "./support/canvas.ts";
import { legibleNames } from "./support/card-names.ts";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("auto layout can be canceled, and fits 29 legible names beside the pane", async ({ page, context }) => {
  await openHome(page);
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);
  await expect(componentNode(page, "Elasticsearch")).toHaveAccessibleName(/first limit/, { timeout: 60_000 });
  const messages = page.getByRole("region", { name: "Messages" });
  const progress = messages.getByRole("progressbar", { name: "Auto layout" });
  const undo = page.getByRole("button", { name: "Undo: Auto layout" });

  // A worker that never responds simulates a slow machine.
  await context.route("**/elk-worker*.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  for (const cancel of [
    () => page.keyboard.press("Escape"),
    () => messages.getByRole("button", { name: "Cancel" }).click(),
  ]) {
    await runCommand(page, "Auto layout");
    await expect(progress).toBeVisible();
    await expectAccessible(page, "the layout progress", '[aria-label="Messages"]');
    await cancel();
    await expect(messages).toHaveText("Auto layout was canceled.");
    await expect(undo).toHaveCount(0);
  }
  await context.unroute("**/elk-worker*.js");

  await wheelZoomTo(page, 1);
  await runCommand(page, "Auto layout");
  await expect(undo).toBeEnabled({ timeout: 60_000 });
  await expect(progress).toHaveCount(0);
  await expect.poll(() => legibleNames(page)).toHaveLength(29);
});

test("auto layout fits 60 legible names at 1920×1080 with the pane closed", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openHome(page);
  await dropFile(page, "shop.line.txt", generateSketch(1, 60));
  await page.getByRole("button", { name: "Analyze", pressed: true }).click();
  await page.getByRole("toolbar", { name: "View" }).getByRole("button", { name: "Auto layout" }).click();
  await page.getByRole("menuitem", { name: "Lay out left to right" }).click();
  await expect(page.getByRole("button", { name: "Undo: Auto layout" })).toBeEnabled({ timeout: 60_000 });
  await expect.poll(() => legibleNames(page)).toHaveLength(60);
});

test("a typed design stays in view until the user zooms in", async ({ page }) => {
  await openEmptyDesign(page);
  const field = page.getByRole("textbox", { name: "Quick add" });
  const type = async (lines: readonly string[]) => {
    for (const line of lines) {
      await field.fill(line);
      await expect(page.getByText(/\d+ connections?/).first()).toBeVisible();
      await field.press("Enter");
    }
    await field.press("Escape");
  };
  await type([
    "mobile users 3k/s -> lb -> gateway",
    "web users 1k/s -> lb",
    "gateway -> auth service, post service, feed service, chat service, search service, media service",
    "auth service -> session redis, user postgres",
    "post service -> post cassandra, kafka, user postgres",
    "feed service -> feed redis, post service, graph service",
    "graph service -> neo4j",
    "chat service -> chat cassandra, session redis, kafka",
    "search service -> elasticsearch",
    "media service -> s3",
    "kafka -> fanout worker, index worker, push worker",
    "fanout worker -> feed redis, graph service",
    "index worker -> elasticsearch",
    "push worker -> apns",
  ]);
  await expect(componentNodes(page)).toHaveCount(24);
  for (const card of await componentNodes(page).all()) await expect(card).toBeInViewport({ ratio: 0.99 });

  await wheelZoomTo(page, 1);
  await type(["gateway -> billing service"]);
  expect((await settledBoxOf(componentNode(page, "Billing service"))).width).toBeGreaterThan(150);
});
