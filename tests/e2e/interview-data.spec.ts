import { expectAccessible } from "./support/accessibility.ts";
import { componentNode } from "./support/editor.ts";
import {
  button,
  confirmRoutes,
  conversation,
  finishInterview,
  pressButton,
  quickAdd,
  region,
  startInterview,
} from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test("a candidate says where an entity lives, and corrects it in the review", async ({ page }) => {
  test.setTimeout(120_000);
  await startInterview(page);
  await pressButton(page, "Start designing");
  await quickAdd(page, "Browsers -> load balancer -> api -> redis, cassandra");
  const data = conversation(page).getByRole("list", { name: "Data" });
  await pressButton(data, "Links Cassandra (suggested)");
  await expectAccessible(page, "the choice of a store");
  await pressButton(data.getByRole("group", { name: "Where do the links live?" }), "Redis");
  await expect(button(data, "Links Redis")).toBeFocused();
  await confirmRoutes(page);
  await finishInterview(page);

  const steps = region(page, "Next steps");
  await expect(steps).toContainText("Redis", { timeout: 60_000 });
  await button(page, "Correct a route or role").first().press("Enter");
  await page.getByLabel("Where do the links live?").selectOption({ label: "Cassandra" });
  await pressButton(page, "Save and score again");
  await expect(steps).not.toContainText("Redis", { timeout: 60_000 });
});

test("a candidate corrects a guessed route by tracing it", async ({ page }) => {
  test.setTimeout(120_000);
  await startInterview(page);
  await pressButton(page, "Start designing");
  await quickAdd(page, "Browsers -> load balancer -> api -> redis, cassandra");
  const route = conversation(page).getByRole("list", { name: "Routes" }).getByRole("button", { name: /Read:/ });
  await expect(route).toContainText("Redis");
  await route.click();
  await pressButton(page, "Trace this route");
  await expect(region(page, "Trace path")).toBeVisible();
  await componentNode(page, "API").click();
  await componentNode(page, "Cassandra").click();
  await pressButton(region(page, "Trace path"), "Done");
  await expect(route).toContainText("Cassandra");
  await expect(route).not.toContainText("Redis");
});
