import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import type { Page } from "@playwright/test";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";
import { findFreePort } from "../support/free-port.mjs";
import { settledBoxOf } from "./support/canvas.ts";
import { componentNode, designName, renameDesign, storedDesigns } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

// The browser logs each request that fails while the server is stopped, or that has its old token.
test.use({ expectedFaults: /net::ERR_(?:CONNECTION|EMPTY)|403.*watched-file/ });
test.describe.configure({ timeout: 120_000 });

let cli: string;
let folder: string;
let port: number;
let server: ChildProcess;
const read = (file: string): string => readFileSync(join(folder, file), "utf8");
const write = (file: string, text: string): void => writeFileSync(join(folder, file), text);

test.beforeEach(async () => {
  cli = await bundleForNode("src/cli/main.ts");
  port = await findFreePort();
  // The folder also stands in for a checkout, so that the CLI serves the build under test.
  folder = mkdtempSync(join(tmpdir(), "plimsoll-watch-"));
  symlinkSync(resolve(test.info().config.metadata["folder"]), join(folder, "dist"));
  copyFileSync("package.json", join(folder, "package.json"));
});

test.afterEach(() => {
  server.kill();
  rmSync(folder, { recursive: true });
});

async function watch(page: Page, file: string): Promise<void> {
  const env = { ...process.env, PLIMSOLL_CHECKOUT: `${folder}/` };
  const args = [cli, "open", file, "--watch", "--port", String(port)];
  const child = spawn(process.execPath, args, { cwd: folder, env, stdio: ["ignore", "pipe", "inherit"] });
  server = child;
  await page.goto(String(await once(child.stdout, "data")).replace("Plimsoll is open at ", ""));
  await expectSaved(page, file);
}

const expectSaved = (page: Page, file: string): Promise<void> =>
  expect(page.getByText(`Saved to ${file}`, { exact: true })).toBeVisible({ timeout: 30_000 });

async function typeLine(page: Page, line: string): Promise<void> {
  await page.locator(".cm-content").press("Control+End");
  await page.keyboard.insertText(`${line}\n`);
}

async function callTool(name: string, args: Record<string, unknown>): Promise<void> {
  const client = new Client({ name: "test", version: "1" });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [cli, "mcp"], cwd: folder }));
  const result = await client.callTool({ name, arguments: args });
  await client.close();
  expect(result).not.toMatchObject({ isError: true });
}

test("shows an MCP edit to a design file, and saves edits back", async ({ page }) => {
  const file = "shop.plimsoll.json";
  const nodes = [{ id: "api", kind: "service", name: "API" }];
  const comment = "// Reviewed in May\n";
  const original = comment + JSON.stringify({ format: "plimsoll", version: 1, name: "Shop", nodes });
  write(file, original);
  await watch(page, file);
  await page.reload();
  await expectSaved(page, file);
  expect(read(file)).toBe(original);
  const box = await settledBoxOf(componentNode(page, "API"));

  await callTool("edit_design", { file, text: "api -> redis" });
  await expect(componentNode(page, "Redis")).toBeVisible();
  expect(await settledBoxOf(componentNode(page, "API"))).toEqual(box);

  await page.keyboard.press("Control+z");
  await expect.poll(() => read(file)).not.toContain("Redis");
  await renameDesign(page, "Store");
  await expect.poll(() => JSON.parse(read(file).replace(comment, "")).name).toBe("Store");
  expect(read(file)).toContain(comment);
  expect(await storedDesigns(page)).toHaveLength(1);
});

test("keeps a text file's wording and encoding in both directions", async ({ page }) => {
  const file = "shop.line.txt";
  const original = "\ufeff# Shop\r\nweb 1k/s  ->  api\r\napi->pg\r\n";
  write(file, original);
  await watch(page, file);
  await expect(page.locator(".cm-content")).toContainText("api->pg");
  await callTool("edit_design", { file, text: "api -> redis" });
  await expect(componentNode(page, "Redis")).toBeVisible();
  await typeLine(page, "api -> mailer");
  await expect.poll(() => read(file)).toMatch(/mailer\r\n$/i);
  expect(read(file).slice(0, original.length)).toBe(original);

  // In a file, changing one of several mentions isn't a rename.
  const edited = read(file).replace("api->pg", "billing->pg");
  write(file, edited);
  await expect(componentNode(page, "Billing")).toBeVisible();
  await page.reload();
  await expectSaved(page, file);
  await expect(componentNode(page, "API")).toBeVisible();
  expect(read(file)).toBe(edited);

  await page.getByRole("button", { name: "Only in this browser: layout", exact: true }).press("Enter");
  await expect(page.getByRole("dialog")).toContainText("The text file doesn't have your layout.");
});

test("restores a component after a switch to a branch without it, a reload, and a switch back", async ({ page }) => {
  const file = "shop.line.txt";
  const otherBranch = "# Shop\nweb 1k/s -> api -> pg\n";
  const mainBranch = `${otherBranch}api -> billing\n`;
  const billing = componentNode(page, "Billing");
  const position = () => billing.evaluate((card) => card.closest<HTMLElement>(".react-flow__node")?.style.transform);
  write(file, mainBranch);
  await watch(page, file);
  const automatic = await position();
  await billing.click();
  await page.keyboard.press("Shift+ArrowDown");
  await expect.poll(position).not.toBe(automatic);
  const moved = await position();

  write(file, otherBranch);
  await expect(billing).toHaveCount(0);
  await expectSaved(page, file);
  await page.reload();
  await expectSaved(page, file);
  write(file, mainBranch);
  await expect.poll(position).toBe(moved);
  expect(read(file)).toBe(mainBranch);
});

test("keeps both versions after a conflict, and never overwrites an invalid file", async ({ page }) => {
  const file = "shop.line.txt";
  const original = "# Shop\nweb 1k/s -> api\n";
  write(file, original);
  await watch(page, file);
  await expect(page.locator(".cm-content")).toContainText("api");
  server.kill();
  await expect(page.getByTitle(`Disconnected from ${file}`)).toBeVisible();
  await typeLine(page, "api -> mailer");
  await expect(componentNode(page, "Mailer")).toBeVisible();
  await page.goto("about:blank");
  write(file, `${original}api -> redis\n`);
  await watch(page, file);
  await expect(componentNode(page, "Redis")).toBeVisible();
  expect(read(file)).toBe(`${original}api -> redis\n`);
  expect(await storedDesigns(page)).toHaveLength(2);

  const invalid = `<<<<<<< HEAD\n${original}`;
  write(file, invalid);
  await expect(page.getByTitle(`Error in ${file}`)).toBeVisible();
  await typeLine(page, "api -> billing");
  await expect(componentNode(page, "Billing")).toBeVisible();
  for (const _ of [1, 2]) await page.waitForResponse(/watched-file$/);
  await expect(componentNode(page, "Redis")).toBeVisible();
  expect(read(file)).toBe(invalid);

  await page.getByRole("link", { name: "Open your version" }).click();
  await expect(designName(page)).toHaveValue("Shop (conflicted copy)");
  await expect(componentNode(page, "Mailer")).toBeVisible();
});
