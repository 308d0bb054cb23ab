import { readFileSync } from "node:fs";
import { expectNoViolations } from "./support/accessibility.ts";
import { captureDownload, clickMenuItem } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the model accuracy page lists each model's error, sorts by it, and downloads as Markdown", async ({ page }) => {
  await page.goto("/");
  await clickMenuItem(page, "Model accuracy");
  await expect(page.getByRole("heading", { name: "Model accuracy", level: 1 })).toBeVisible();
  await expect(page).toHaveTitle(/^Model accuracy/);
  const stations = page.getByRole("group", { name: "Stations: error by model" });
  await expect(stations.getByRole("row", { name: /M\/M\/c mean queueing delay/ })).toBeVisible();
  await expectNoViolations(page, "model accuracy");
  const errors = stations.getByRole("columnheader", { name: "Max error" });
  await errors.getByRole("button").click();
  await expect(errors).toHaveAttribute("aria-sort", /ascending|descending/);
  const { name, bytes } = await captureDownload(page, () =>
    page.getByRole("button", { name: "Download as Markdown" }).click(),
  );
  expect(name).toBe("plimsoll-fidelity.md");
  expect(bytes.toString()).toBe(readFileSync(new URL("../../public/fidelity.md", import.meta.url), "utf8"));
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
});
