import type { Page } from "@playwright/test";
import { connections, drag, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

async function dragCopy(page: Page, name: string): Promise<void> {
  const original = componentNode(page, name);
  await settledBoxOf(original);
  await page.keyboard.down("Alt");
  await drag(page, original, { by: { x: 0, y: 160 }, steps: 8 });
  await page.keyboard.up("Alt");
}

for (const client of ["users", "users 2k/s"]) {
  test(`Alt-drag copies the connections of a shard and of a worker behind "${client}"`, async ({ page }) => {
    await openEmptyDesign(page);
    await quickAdd(page, `${client} -> queue -> worker -> shard`);
    await expect(connections(page)).toHaveCount(3);
    await dragCopy(page, "Shard");
    await expect(connections(page)).toHaveCount(4);
    await dragCopy(page, "Worker");
    await expect(connections(page)).toHaveCount(7);
  });
}
