import type { Locator, Page } from "@playwright/test";

/** Returns a journey's rate field. It opens the journey's row if needed, which is a list item in older baselines. */
export async function showRateField(page: Page, journey: string): Promise<Locator> {
  // Older baselines put the client before a generated name, as in "Members: reads".
  const name = `(?:.+: )?${journey}`;
  const field = page.getByLabel(new RegExp(`^Rate of ${name}$`, "i"));
  const row = page
    .getByRole("region", { name: "Journeys", exact: true })
    .locator(":is(th, li) > button[aria-expanded]")
    .filter({ has: page.getByText(new RegExp(`^${name}$`, "i")) });
  await field.or(row).first().waitFor();
  if (!(await field.isVisible())) await row.click();
  return field;
}
