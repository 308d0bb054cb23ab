import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { expect } from "./test.ts";

/** A design record in IndexedDB. */
export interface StoredDesign {
  readonly id: string;
  readonly name: string;
  readonly revision: number;
  /** The exact contents of the design file. */
  readonly text: string;
  readonly nodeCount: number;
  readonly trashedAtMs: number | null;
}

export interface StoredSnapshot {
  readonly designId: string;
  readonly revision: number;
  readonly text: string;
}

export function designName(page: Page): Locator {
  return page.getByLabel("Design name");
}

/** Locates the indicator that appears when all edits are saved. */
export function savedIndicator(page: Page): Locator {
  return page.getByText(/^Saved (locally|\d)/);
}

/**
 * Locates a component by its accessible name, such as "Redirect API, service, 4 instances, utilization 54%, 34,700
 * per second".
 */
export function componentNode(page: Page, name: string): Locator {
  return page.getByRole("group", { name: new RegExp(`^${name}, `) });
}

/**
 * Reads the offered utilization, in percent, from a component's accessible name. Returns NaN if there are no metrics.
 */
export async function utilization(page: Page, name: string): Promise<number> {
  const accessibleName = await componentNode(page, name).evaluate((element) => {
    const labelId = element.getAttribute("aria-labelledby");
    return labelId === null ? "" : document.getElementById(labelId)?.textContent;
  });
  // A what-if answer labels the card "171% of capacity" or "40% busy".
  const percent = /(?<=utilization )[\d.,]+(?=%)|[\d.,]+(?=% (?:util|busy|of capacity)\b)/u.exec(
    accessibleName ?? "",
  )?.[0];
  return Number(percent?.replaceAll(",", "") ?? Number.NaN);
}

export function loadSlider(page: Page): Locator {
  return page.getByRole("slider", { name: "Load" });
}

/** Returns the load slider's value as a multiple of peak load. */
export async function currentLoad(page: Page): Promise<number> {
  return Number(await loadSlider(page).getAttribute("aria-valuenow"));
}

/** Opens the home page, and waits until it accepts dropped files. */
export async function openHome(page: Page): Promise<void> {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
}

/** Opens a template from the gallery and waits until the design is saved. */
export async function openTemplate(page: Page, title = "URL shortener"): Promise<void> {
  await page.goto("/");
  await page.getByRole("link", { name: /^All \d+ templates/ }).click();
  await expect(page.getByRole("searchbox", { name: "Search templates" })).toBeVisible();
  await page.getByRole("button", { name: new RegExp(`^${title}`) }).click();
  await expect(designName(page)).toHaveValue(title);
  await expect(savedIndicator(page)).toBeVisible();
}

export async function clickMenuItem(page: Page, name: string): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Menu", exact: true }).click();
  await page.getByRole("menu").getByText(name, { exact: true }).click();
}

export async function runCommand(page: Page, query: string): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(query);
  await page.keyboard.press("Enter");
}

/** Runs a command that needs the full report, which arrives after the tiles and the utilization. */
export async function runCommandWhenAnalyzed(page: Page, name: string): Promise<void> {
  await page.keyboard.press("Control+k");
  await page.keyboard.type(name);
  // An unavailable command's name also has the reason, so this waits until it's available.
  await page.getByRole("option", { name, exact: true }).click();
}

export async function renameDesign(page: Page, name: string): Promise<void> {
  const field = designName(page);
  await field.fill(name);
  await field.press("Enter");
}

/** Returns the stored design with this name. Throws unless there is exactly one. */
export async function storedDesign(page: Page, name: string): Promise<StoredDesign> {
  const found = (await storedDesigns(page)).filter((design) => design.name === name);
  const [only] = found;
  if (only === undefined || found.length > 1)
    throw new Error(`Expected one stored design named "${name}", found ${found.length}`);
  return only;
}

export function storedDesigns(page: Page): Promise<readonly StoredDesign[]> {
  return page.evaluate(readTable<StoredDesign>, "designs");
}

export function storedSnapshots(page: Page): Promise<readonly StoredSnapshot[]> {
  return page.evaluate(readTable<StoredSnapshot>, "snapshots");
}

/** Reads an IndexedDB table without using app code. Runs in the page. */
export function readTable<Row>(table: string): Promise<readonly Row[]> {
  return new Promise((resolve, reject) => {
    const openRequest = indexedDB.open("plimsoll");
    openRequest.onerror = () => reject(openRequest.error);
    openRequest.onsuccess = () => {
      const database = openRequest.result;
      const readRequest = database.transaction(table, "readonly").objectStore(table).getAll();
      readRequest.onerror = () => reject(readRequest.error);
      readRequest.onsuccess = () => {
        database.close();
        resolve(readRequest.result);
      };
    };
  });
}

export interface Download {
  readonly name: string;
  readonly bytes: Buffer;
}

export async function captureDownload(page: Page, trigger: () => Promise<void>): Promise<Download> {
  const pendingDownload = page.waitForEvent("download");
  await trigger();
  const download = await pendingDownload;
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

export async function dropFile(page: Page, name: string, content: Buffer | string): Promise<void> {
  const bytes = Buffer.from(content).toString("base64");
  await page.evaluate(drop, { name, bytes });
}

function drop({ name, bytes }: { readonly name: string; readonly bytes: string }): void {
  const data = new DataTransfer();
  data.items.add(new File([Uint8Array.from(atob(bytes), (char) => char.charCodeAt(0))], name));
  for (const type of ["dragenter", "dragover", "drop"]) {
    document.body.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
  }
}

/** Returns the first number in an element's text, such as 1.83 for "Handles up to 1.83× peak load". */
export async function numberIn(locator: Locator): Promise<number> {
  const text = await locator.innerText();
  const found = /\d+(?:\.\d+)?/.exec(text.replace(/(?<=\d),(?=\d{3})/gu, ""));
  if (found === null) throw new Error(`No number found in "${text}"`);
  return Number(found[0]);
}
