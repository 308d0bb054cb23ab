import { inspectorPane, openSection, paneSection } from "./support/analysis-pane.ts";
import { componentNode, openTemplate, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a cache failure shows its impact in the table and on the canvas, and can be saved as a scenario", async ({
  page,
}) => {
  await openTemplate(page);
  const blastRadius = await openSection(page, "Blast radius");
  await expect(paneSection(page, "Single points of failure").getByRole("listitem")).toHaveText([/Region eu-west/]);
  await expect(blastRadius.getByRole("row", { name: /^Region eu-west/ })).toContainText("Outage", { timeout: 30_000 });
  const harmless = blastRadius.getByRole("row", { name: /No impact/ });
  await expect(harmless).toHaveCount(0);
  await blastRadius.getByRole("button", { name: /^Show \d+ failures? with no impact/ }).click();
  await expect(harmless.first()).toBeVisible();
  await page.getByRole("radio", { name: "All instances" }).check({ force: true });
  const row = page.getByRole("row", { name: /^Link cache/ });
  await row.press("Enter");
  await expect(page.getByRole("region", { name: "If Link cache fails" })).toContainText("Follow a link is down");
  // Each of the four shards can serve 5,600 req/s and receives 9,550 req/s.
  await expect.poll(() => utilization(page, "Links DB")).toBeCloseTo(171, 0);
  await blastRadius.getByRole("button", { name: "Close" }).click();
  await expect.poll(() => utilization(page, "Links DB")).toBeCloseTo(47, 0);

  await row.press("Enter");
  await blastRadius.getByRole("button", { name: "Save as scenario" }).click();
  await expect(page.getByRole("region", { name: "Saved scenarios" })).toContainText("Link cache down");
});

test("the failure drill shows the computed answer, accepts the user's own, and has a practice mode", {
  tag: "@prove",
}, async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Links DB").click();
  await inspectorPane(page).getByRole("button", { name: "Rationale", exact: true }).click();
  await page.getByRole("button", { name: "Open failure drill" }).click();
  const drill = page.getByRole("dialog", { name: "Failure drill" });
  await expect(drill.getByRole("heading", { name: "1 instance of Links DB fails" })).toBeVisible({
    timeout: 30_000,
  });
  await drill.getByRole("button", { name: "Edit answer: Detect" }).click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("The pager rings.");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(drill.getByRole("listitem").filter({ hasText: "The pager rings" })).toContainText("Computed:");
  await drill.getByRole("radio", { name: "Practice" }).check({ force: true });
  await expect(drill.getByRole("heading", { name: /^Region eu-west fails at 2\sPM/ })).toBeVisible();
  await drill.getByLabel("Impact: your answer").fill("No link works.");
  await expect(drill.getByText("Follow a link is down")).toHaveCount(0);
  await drill.getByRole("button", { name: "Show computed answer" }).click();
  await expect(drill.getByText("Follow a link is down")).toBeVisible();
  await drill.getByRole("button", { name: "Next question" }).click();
  await expect(drill.getByRole("heading", { name: /^All of Links DB fails/ })).toBeVisible();
  await expect(drill.getByLabel("Acknowledge: your answer")).toBeFocused();
});
