import { expectAccessible } from "./support/accessibility.ts";
import { componentNode, designName, openTemplate, renameDesign, runCommand } from "./support/editor.ts";
import { pressButton } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.use({ expectedFaults: /Failed to load resource/ });

test("removes the notice and loads a missing icon when the connection returns", async ({ page, context }) => {
  // The notice fetches the page to see whether the server responds.
  await context.route("/", (route) => (route.request().isNavigationRequest() ? route.continue() : route.abort()));
  await context.route("**/assets/icons-*.js", (route) => route.abort());
  await openTemplate(page, "Primary with read replicas");
  const notice = page.getByRole("region", { name: "Loading error" });
  const card = componentNode(page, "Read balancer");
  await expect(notice).toContainText("Can't reach the Plimsoll server");
  await expect(card).toBeVisible();
  await expect(card.locator("image")).toHaveCount(0);

  await context.unrouteAll();
  await expect(notice).toBeHidden();
  await expect(card.locator("image")).toBeVisible();
});

test("keeps the editor usable if a file fails to load, and reloads without losing edits", async ({ page, context }) => {
  await openTemplate(page);
  const notice = page.getByRole("region", { name: "Loading error" });

  await test.step("doesn't reload while the server is unreachable", async () => {
    await context.route("**/*", (route) => route.abort());
    await pressButton(page, "Share");
    await expect(notice).toContainText("Can't reach the Plimsoll server");
    await expect(componentNode(page, "Redirect API")).toBeVisible();
    await expectAccessible(page, "the loading error", '[aria-label="Loading error"]');
    await pressButton(page, "Reload");
    await expect(notice).toContainText("the page wasn't reloaded");
  });

  await test.step("reports a worker that fails to load, and exits presentation mode if its code fails to load", async () => {
    for (const action of ["Auto layout", "Present"]) {
      await notice.getByRole("button", { name: "Dismiss" }).click();
      await runCommand(page, action);
      await expect(notice).toBeVisible();
    }
    await expect(page.getByRole("toolbar", { name: "Tools" })).toBeVisible();
  });

  await test.step("reloads after an update", async () => {
    await context.unrouteAll();
    await context.route("/", (route) => route.fulfill({ body: "<script src='./assets/next.js'></script>" }));
    await pressButton(page, "Share");
    await expect(notice).toContainText("Plimsoll was updated");
    await context.unrouteAll();
    await renameDesign(page, "Edited before the reload");
    await Promise.all([page.waitForEvent("load"), pressButton(page, "Reload")]);
    await expect(designName(page)).toHaveValue("Edited before the reload");
    await pressButton(page, "Share");
    await expect(page.getByRole("dialog")).toBeVisible();
  });
});
