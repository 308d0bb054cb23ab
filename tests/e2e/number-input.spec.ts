import type { Page } from "@playwright/test";
import { allSettings } from "./support/analysis-pane.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const field = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });

test("number fields accept units and local formats", async ({ page }) => {
  await openTemplate(page);

  await test.step("an empty field uses the unit of its placeholder", async () => {
    await componentNode(page, "Link cache").click();
    await allSettings(page).click();
    await page.getByRole("button", { name: "Cached content", exact: true }).click();
    const memory = field(page, "Total cache memory");
    await expect(memory).toHaveValue("");
    await memory.fill("2 GiB");
    await memory.press("Enter");
    await expect(memory).toHaveValue("2,147,483,648");
  });

  await test.step("an ambiguous number asks which value is meant", async () => {
    await componentNode(page, "Redirect API").click();
    const latency = field(page, "Base latency");
    await latency.fill("1,234");
    await expect(latency).toHaveAccessibleDescription(/Did you mean:/);
    await page.keyboard.press("Tab");
    await expect(page.getByRole("button", { name: /^1234\sms$/u })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(latency).toHaveValue("1234");
    await expect(latency).toBeFocused();
    await expect(latency).not.toHaveAttribute("aria-invalid", "true");

    await latency.fill("3.456");
    await page.getByRole("button", { name: /^3\.456\sms$/u }).click();
    await expect(latency).toHaveValue("3.456");
    await page.keyboard.press("Control+z");
    await expect(latency).toHaveValue("1234");
  });

  await test.step("values are converted to the unit of the field", async () => {
    await componentNode(page, "Redirect API").click();
    await allSettings(page).click();
    await page.getByRole("button", { name: "Failure", exact: true }).click();
    const repair = field(page, "Mean time to repair");
    for (const [typed, minutes] of [
      ["90 minutes", "90"],
      ["5m", "5"],
      ["1h 30m", "90"],
      ["2h", "120"],
    ] as const) {
      await repair.fill(typed);
      await repair.press("Enter");
      await expect(repair).toHaveValue(minutes);
    }
    await expect(repair).toHaveAccessibleDescription(/^2h = 120\smin$/u);

    const latency = field(page, "Base latency");
    await latency.fill("2,125");
    await expect(latency).toHaveAttribute("aria-invalid", "true");
    await latency.fill("٢٫٥ ms");
    await latency.press("Enter");
    await expect(latency).toHaveValue("2.5");

    await componentNode(page, "Link cache").click();
    const ratio = field(page, "Hit ratio");
    await ratio.fill("99,995");
    await ratio.press("Enter");
    await expect(ratio).toHaveValue("99.995");
  });
});
