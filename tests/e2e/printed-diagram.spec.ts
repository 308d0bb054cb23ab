import { readFileSync } from "node:fs";
import { readPdf, stripWhitespace } from "../slow/read-pdf.ts";
import { dropFile, openHome } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a large diagram prints on a landscape page after the verdict", async ({ page }, info) => {
  test.slow();
  await page.addInitScript(() =>
    Object.assign(window, { print: () => document.body.setAttribute("data-printed", "") }),
  );
  await openHome(page);
  await dropFile(
    page,
    "food.plimsoll.json",
    readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url)),
  );
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("tab", { name: /^Report/ }).click();
  await page.getByRole("button", { name: "Print or save as PDF" }).click({ timeout: 60_000 });
  await expect(page.locator("body")).toHaveAttribute("data-printed", { timeout: 120_000 });
  const { pdf, pages } = await readPdf(await page.pdf({ preferCSSPageSize: true, path: info.outputPath("food.pdf") }));
  const widths = await Promise.all(
    [1, 2, 3].map(async (number) => Math.round((await pdf.getPage(number)).view[2] ?? 0)),
  );
  expect(widths).toEqual([595, 842, 595]);
  expect(pages.length).toBeLessThanOrEqual(5);
  const [first, second] = pages.map(stripWhitespace);
  expect(first).toMatch(/PASS.*singlepointsoffailure.*Trackorder.*Topactions/);
  expect(second).toMatch(/us-east-1.*Elasticsearch/);
  await expect(page.locator("dialog:modal").last()).toHaveAccessibleName("Print Food delivery");
});
