import { expectNoBarriers } from "./support/barriers.ts";
import { designName, findOrDo, openTemplate, part, renameDesign } from "./support/editor.ts";
import { press } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.use({ expectedFaults: /Failed to load resource/ });

test("keeps the editor usable if a file fails to load, and reloads without losing edits", async ({ page, context }) => {
  await openTemplate(page);
  const notice = page.getByRole("region", { name: "Loading error" });

  await test.step("doesn't reload while the server is unreachable", async () => {
    await context.route("**/*", (route) => route.abort());
    await press(page, "Share");
    await expect(notice).toContainText("Can't reach the Plimsoll server");
    await expect(part(page, "Redirect API")).toBeVisible();
    await expectNoBarriers(page, "the loading error", '[aria-label="Loading error"]');
    await press(page, "Reload");
    await expect(notice).toContainText("the page wasn't reloaded");
  });

  await test.step("reports a worker that fails to load, and exits presentation mode if its code fails to load", async () => {
    for (const action of ["Auto layout", "Present"]) {
      await notice.getByRole("button", { name: "Dismiss" }).click();
      await findOrDo(page, action);
      await expect(notice).toBeVisible();
    }
    await expect(page.getByRole("toolbar", { name: "Tools" })).toBeVisible();
  });

  await test.step("reloads after an update", async () => {
    await context.unrouteAll();
    await context.route("/", (route) => route.fulfill({ body: "<script src='./assets/next.js'></script>" }), {
      times: 1,
    });
    await press(page, "Share");
    await expect(notice).toContainText("Plimsoll was updated");
    await renameDesign(page, "Edited before the reload");
    await Promise.all([page.waitForEvent("load"), press(page, "Reload")]);
    await expect(designName(page)).toHaveValue("Edited before the reload");
    await press(page, "Share");
    await expect(page.getByRole("dialog")).toBeVisible();
  });
});
