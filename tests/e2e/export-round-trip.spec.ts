import type { Page } from "@playwright/test";
import { metricTile } from "./support/analysis-pane.ts";
import {
  captureDownload,
  designName,
  dropFile,
  openTemplate,
  renameDesign,
  runCommand,
  runCommandWhenAnalyzed,
  savedIndicator,
  storedDesign,
  storedDesigns,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const formats = [
  { form: "design file", command: "Export design file", name: "Taken away.plimsoll.json" },
  { form: "SVG", command: "Export as SVG", name: "Taken away.svg" },
  { form: "PNG", command: "Export as PNG", name: "Taken away.png" },
  { form: "report", command: "Export report as HTML", name: "Taken away.html" },
] as const;

test("every export embeds the design and reopens as an identical new one", async ({ page }) => {
  await openEditedTemplate(page);
  const original = await storedDesign(page, "Taken away");
  for (const [index, { form: format, command, name }] of formats.entries()) {
    await test.step(format, async () => {
      const run = format === "report" ? runCommandWhenAnalyzed : runCommand;
      const file = await captureDownload(page, () => run(page, command));
      expect(file.name).toBe(name);
      if (format === "design file") expect(file.bytes.toString()).toBe(original.text);

      const url = page.url();
      await dropFile(page, name, file.bytes);
      await expect(page).not.toHaveURL(url);
      await expect(designName(page)).toHaveValue("Taken away");
      await expect(savedIndicator(page)).toBeVisible();
      const stored = await storedDesigns(page);
      expect(stored).toContainEqual(original);
      expect(stored.map(({ text }) => text)).toEqual(Array(index + 2).fill(original.text));
    });
  }
});

const invalidFiles = [
  {
    fault: "is truncated",
    text: (original: string) => original.slice(0, 400),
    says: [/Line \d+/],
  },
  {
    fault: "references a missing component",
    text: (original: string) => original.replace('"target": "link-cache"', '"target": "nowhere"'),
    says: [/Line \d+, \$\.edges\[\d+\]\.target/, /nowhere/],
  },
  {
    fault: "has a string in a number field",
    text: (original: string) => original.replace('"peakFactor": 3', '"peakFactor": "many"'),
    says: [/Line \d+, \$\.requirements\.peakFactor/, /number/],
  },
] as const;

test("reports match the screen, and invalid files change nothing", async ({ page }) => {
  await openTemplate(page);

  await test.step("an invalid file is rejected with its line and path", async () => {
    const before = await storedDesigns(page);
    const url = page.url();
    const original = before[0]?.text ?? "";
    for (const { fault: problem, text, says: messages } of invalidFiles) {
      const invalid = text(original);
      expect(invalid, `the file that ${problem}`).not.toBe(original);
      await dropFile(page, "broken.plimsoll.json", invalid);
      const dialog = page.getByRole("dialog", { name: `Can't import "broken.plimsoll.json"` });
      for (const expected of messages) await expect(dialog).toContainText(expected);
      await dialog.getByRole("button", { name: "Close" }).first().click();
      await expect(dialog).toHaveCount(0);
    }
    await expect(page).toHaveURL(url);
    expect(await storedDesigns(page)).toEqual(before);
    await renameDesign(page, "Still editable");
    await expect(savedIndicator(page)).toBeVisible();
  });

  await test.step("the Markdown report has the metrics on the screen", async () => {
    await renameDesign(page, "URL shortener");
    const tile = metricTile(page, "Max throughput");
    await expect(tile).toContainText(/\d req\/s/);
    const maxThroughput = /[\d,]+/.exec(await tile.innerText())?.[0] ?? "no number";
    const report = (await captureDownload(page, () => runCommand(page, "Export report as Markdown"))).bytes.toString();
    expect(report).toMatch(/^# URL shortener$/m);
    expect(report).toMatch(new RegExp(`^\\| ${maxThroughput}\\sreq/s \\|`, "m"));
    for (const expected of ["Follow a link", "Redirect API", "Link cache"]) expect(report).toContain(expected);
    expect(report).not.toMatch(/undefined|NaN|\[object|null/);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await runCommand(page, "Copy summary as Markdown");
    await expect(page.getByText("Copied the summary as Markdown.")).toBeVisible();
    const summary = await page.evaluate(() => navigator.clipboard.readText());
    expect(report).toContain(summary.trimEnd());
  });
});

async function openEditedTemplate(page: Page): Promise<void> {
  await openTemplate(page);
  await renameDesign(page, "Taken away");
  await expect.poll(async () => (await storedDesigns(page)).map(({ name }) => name)).toEqual(["Taken away"]);
  await expect(savedIndicator(page)).toBeVisible();
}
