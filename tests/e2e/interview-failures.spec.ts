import { centerOf } from "#src/core/design/geometry/box.ts";
import { boxOf, settledBoxOf } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import {
  answerTopic,
  button,
  confirmRoutes,
  conversation,
  pressButton,
  quickAdd,
  startInterview,
  tickEveryPoint,
} from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 180_000 });
test.use({ actionTimeout: 40_000 });

test("a candidate repairs a failure by drawing its hint with the mouse", async ({ page }) => {
  const chat = conversation(page);
  await startInterview(page);
  await pressButton(page, "Start designing");
  await quickAdd(page, "Browsers -> lb -> link service -> link cache, links db with a standby");
  await quickAdd(page, "link service ~> kafka -> click worker -> clickhouse");
  await confirmRoutes(page);
  await pressButton(page, "Move on");
  await answerTopic(page, "url-shortener", "Seven Base62 characters, from a counter.", "Encoded counter");
  await tickEveryPoint(page);

  await button(page, "Some or all requests keep failing").click();
  await expect(chat.getByRole("status")).toContainText("Fix it on the canvas.", { timeout: 40_000 });
  await button(page, "Hint").click();
  await expect(chat).toContainText(
    "Add a new cache named “Link cache replica”. Connect Link cache to Link cache replica.",
  );

  const cache = componentNode(page, "Link cache");
  const { x, y } = await settledBoxOf(componentNode(page, "Browsers"));
  const paletteItem = page.getByLabel("Component palette").getByRole("button", { name: "Cache", exact: true });
  await paletteItem.hover();
  await page.mouse.down();
  await page.mouse.move(x + 100, y + 220, { steps: 3 });
  await page.mouse.up();
  await page.getByRole("textbox", { name: /^Name of/ }).fill("Link cache replica");
  await page.keyboard.press("Enter");
  const replica = centerOf(await boxOf(componentNode(page, "Link cache replica")));
  await cache.first().hover();
  await cache.first().locator('[data-side="right"]').hover();
  await page.mouse.down();
  await page.mouse.move(replica.x, replica.y, { steps: 3 });
  await page.mouse.up();

  await button(page, "Confirm and continue").click();
  await expect(chat.getByRole("status")).toContainText("Your design handles this for “", { timeout: 40_000 });
  await button(page, "Continue").click();
  await expect(chat).toContainText("Your repair works.");
});
