import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { answer, openTab } from "./support/analysis-pane.ts";
import { componentNodes, drag, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { dumpStorage } from "./support/dump-storage.ts";
import { componentNode, dropFile, openHome, runCommand, savedIndicator, storedDesigns } from "./support/editor.ts";
import { compose, secrets, traces } from "./support/import-samples.ts";
import { expect, test } from "./support/test.ts";

const preview = (page: Page): Locator => page.getByRole("dialog", { name: /^Import / });
const list = (page: Page, name: string): Locator => preview(page).getByRole("region", { name, exact: true });

interface StoredFile {
  readonly nodes: readonly { readonly id: string; readonly name: string; readonly position: unknown }[];
  readonly journeys?: readonly { readonly ratePerSecond: number }[];
}

async function onlyDesign(page: Page): Promise<StoredFile> {
  await expect(savedIndicator(page)).toBeVisible();
  const designs = await storedDesigns(page);
  expect(designs).toHaveLength(1);
  return JSON.parse(designs[0]?.text ?? "");
}

async function importCompose(page: Page): Promise<void> {
  await openHome(page);
  await dropFile(page, "compose.yaml", compose);
  await preview(page).getByRole("button", { name: "Import 9 components" }).click();
  await expect(componentNodes(page)).toHaveCount(9);
}

async function expectNoSecrets(page: Page): Promise<void> {
  const everything = (await page.content()) + (await dumpStorage(page));
  for (const secret of secrets) expect(everything).not.toContain(secret);
}

test.describe("on a first visit", () => {
  test.use({ storageState: { cookies: [], origins: [] } });

  test("a dropped Compose file shows its bottleneck after one typed rate and one click", async ({ page }) => {
    await openHome(page);

    await test.step("Cancel stores nothing, and the preview shows no secret", async () => {
      // The home page itself stores its empty list of designs.
      await expect.poll(() => dumpStorage(page)).toContain("plimsoll.designs");
      // Playwright enables interception asynchronously, so start it a round trip before the key press.
      const opening = page.waitForEvent("filechooser");
      const before = await dumpStorage(page);
      const [chooser] = await Promise.all([opening, page.keyboard.press("Control+o")]);
      await chooser.setFiles({ name: "compose.yaml", mimeType: "text/yaml", buffer: Buffer.from(compose) });
      await preview(page).getByRole("button", { name: "Set writes" }).click();
      await expect(page.getByLabel("Percentage of writes")).toBeFocused();
      await expect(list(page, "Guessed")).toContainText(/STRIPE_KEY \(line\s\d+\)/);
      await expectNoSecrets(page);
      await preview(page).getByRole("button", { name: "Cancel" }).click();
      await expect(preview(page)).toHaveCount(0);
      expect(await dumpStorage(page)).toBe(before);
    });

    await dropFile(page, "compose.yaml", compose);
    await expect(page.getByLabel("Peak requests per second")).toBeFocused();
    await page.keyboard.type("1000");
    await expect(preview(page)).toContainText("Traffic reaches 8 of 8 components");
    await preview(page).getByRole("button", { name: "Import 9 components" }).click();
    await expect(answer(page)).toContainText("Stripe rejects requests. It gets 100/s, and its quota is 100.");
    const assumptions = await openTab(page, "Assumptions");
    await expect(assumptions).toContainText("The flow is guessed");
    await assumptions.getByRole("button", { name: "Confirm the flow as shown" }).click();
    await expect(assumptions).not.toContainText("The flow is guessed");
    await expect(assumptions).toBeFocused();
    await openTab(page, "Overview");
    expect((await onlyDesign(page)).journeys).toMatchObject([{ ratePerSecond: 900 }, { ratePerSecond: 100 }]);
    await expectNoSecrets(page);
  });
});

test("traces and a changed file update an imported design", async ({ page }) => {
  await importCompose(page);

  await test.step("traces update the open design in one undo step", async () => {
    const before = await onlyDesign(page);
    await dropFile(page, "traces.json", traces);
    await expect(preview(page).getByRole("radio", { name: "Update this design" })).toBeChecked();
    await expect(list(page, "Changes").getByRole("listitem").first()).toBeVisible();
    await page.getByLabel("Sampling rate").fill("10");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "api")).toHaveAccessibleName(/ 10[01] per second/);
    const placement = ({ nodes }: StoredFile) => nodes.map(({ name, position }) => ({ name, position }));
    expect(placement(await onlyDesign(page))).toEqual(placement(before));
    await page.keyboard.press("Control+z");
    await expect.poll(() => onlyDesign(page)).toEqual(before);
  });

  await test.step("importing a changed file again keeps the user's edits", async () => {
    await drag(page, componentNode(page, "db"), { by: { x: 0, y: 40 } });
    await page.keyboard.press("F2");
    await page.keyboard.type("Orders");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Orders")).toBeVisible();
    const findOrders = async () => (await onlyDesign(page)).nodes.find(({ name }) => name === "Orders");
    await expect.poll(findOrders).toBeDefined();
    const edited = await findOrders();

    const changed = compose
      .replace("replicas: 4", "replicas: 6")
      .replace("[broker, search]", "[broker, files]")
      .replace("search:\n    image: elasticsearch:8", "files:\n    image: minio/minio");
    await dropFile(page, "compose.yaml", changed);
    for (const change of [/^Added files/, /^Changed .*api/, /^Removed search/])
      await expect(list(page, "Changes").getByRole("listitem").filter({ hasText: change }).first()).toBeVisible();
    await expectNoViolations(page, "an update", "dialog");
    await preview(page).getByRole("button", { name: "Update design" }).click();
    await expect(componentNode(page, "api")).toHaveAccessibleName(/6 instances/);
    await expect(componentNode(page, "files")).toBeVisible();
    await expect(componentNode(page, "search")).toHaveCount(0);
    expect(await findOrders()).toEqual(edited);
  });
});

test("pasted Compose text can be reviewed with only the keyboard", async ({ page }) => {
  const tabTo = async (target: Locator, key = "Tab") => {
    for (let presses = 0; presses < 40 && !(await target.evaluate((element) => element.matches(":focus"))); presses++)
      await page.keyboard.press(key);
    await expect(target).toBeFocused();
  };
  await openEmptyDesign(page);
  // With a second public listener, the import asks where traffic enters.
  await pasteText(page, compose.replace("image: adminer", 'image: adminer\n    ports: ["8080:8080"]'));
  const reads = page.getByLabel("Peak requests per second");
  await expect(reads).toBeFocused();
  await page.keyboard.type("many");
  await page.keyboard.press("Enter");
  await expect(reads).toHaveAttribute("aria-invalid", "true");
  await page.keyboard.press("Control+a");
  await page.keyboard.type("2k");

  await tabTo(preview(page).getByRole("button", { name: "Include adminer" }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(preview(page).getByRole("button", { name: "Import 10 components" })).toBeVisible();
  await tabTo(preview(page).getByRole("group", { name: "Calls from api to Stripe" }).getByLabel("Keep"), "Shift+Tab");
  await page.keyboard.press("ArrowRight");
  await expect(preview(page).getByRole("button", { name: "Import 9 components" })).toBeVisible();
  await expect(list(page, "Found")).toContainText(/db line\s\d+/);
  const entry = preview(page).getByRole("form", { name: "Where do requests from Users enter?" });
  await expect(entry.getByRole("button", { name: "Confirm" })).toBeEnabled();
  await tabTo(entry.getByRole("radio", { name: /Assumed/ }), "Shift+Tab");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect(entry.getByRole("radio", { name: /^api / })).toBeChecked();
  await page.keyboard.press("Enter");
  await expect(list(page, "Questions").getByRole("heading", { level: 4 })).toBeFocused();
  await expect(list(page, "Questions")).toContainText(/Where do requests from Users enter\?.*Undo/s);
  await expect(preview(page)).toContainText("No traffic reaches proxy");
  await expect(list(page, "Guessed")).not.toContainText("Calls from Users");
  const diagram = preview(page).getByRole("img", { name: /^Diagram of 9 components/ });
  await tabTo(diagram, "Shift+Tab");
  await expect
    .poll(() => diagram.locator("img").evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0);
  await expectNoViolations(page, "the preview", "dialog");

  await tabTo(reads);
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "api")).toHaveAccessibleName(/2,000 per second/);
  await expect(answer(page)).not.toContainText("confirm where traffic enters");
  // The import fills the empty design instead of adding another.
  await expect.poll(async () => (await onlyDesign(page)).nodes?.length).toBe(9);
  await expect(componentNode(page, "adminer")).toBeInViewport();
  await expect(componentNode(page, "Stripe")).toHaveCount(0);
});

test("an environment asks for the folder with its modules", async ({ page }, testInfo) => {
  const main = 'resource "aws_instance" "web" {}\nmodule "db" { source = "../../modules/db" }';
  const files = {
    "envs/staging/main.tf": main,
    "envs/prod/main.tf": 'resource "aws_instance" "stray" {}',
    "modules/db/rds.tf": 'resource "aws_db_instance" "orders" {}',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(testInfo.outputPath("infra", path)), { recursive: true });
    writeFileSync(testInfo.outputPath("infra", path), text);
  }
  const dialog = page.getByRole("dialog", { name: "Choose the parent folder" });
  async function choose(folder: string): Promise<void> {
    const chooser = page.waitForEvent("filechooser");
    await dialog.getByRole("button", { name: "Choose folder" }).click();
    await (await chooser).setFiles(testInfo.outputPath(folder));
  }
  await openHome(page);
  await dropFile(page, "main.tf", main);
  await dialog.getByRole("button", { name: "Continue without it" }).click();
  await expect(preview(page)).toContainText("Couldn't read modules/db.");
  await page.keyboard.type("5");
  await page.keyboard.press("Enter");
  await expect(answer(page)).toContainText("Couldn't read modules/db.");
  await answer(page).getByRole("button", { name: "Ignore unread input" }).click();
  await expect(answer(page)).toContainText("Handles");

  await dropFile(page, "main.tf", main);
  await choose("infra/modules");
  await expect(dialog.getByRole("alert")).toContainText("doesn't contain");
  await choose("infra/envs");
  await expect(dialog.getByRole("alert")).toContainText("further up");
  await expectNoViolations(page, "parent folder", "dialog[open]");
  await choose("infra");
  await expect(preview(page)).toContainText("orders");
  await expect(preview(page)).not.toContainText(/stray|Couldn't read/);
});

test("a load test result calibrates a design in one undo step", async ({ page }) => {
  const dialog = page.getByRole("dialog", { name: "Calibrate from measurements" });
  const inspector = page.getByRole("complementary", { name: "Inspector" });
  const label = inspector.getByText("The calibrated service time");
  const samples = Array.from(
    { length: 300 },
    (_, index) => `${1_700_000_000_000 + index * 50},${20 + (index % 40)},home,true`,
  );

  const result = ["timeStamp,elapsed,label,success", ...samples].join("\n");

  await test.step("a result on the home page starts a design", async () => {
    await openHome(page);
    await dropFile(page, "run.jtl", result);
    await page.getByRole("button", { name: "Start a new design" }).click();
    await expect(dialog.getByRole("table", { name: "Settings that change" })).toBeVisible();
    await expect(dialog.getByRole("table", { name: "Readings of run.jtl" })).toBeVisible();
    await expectNoViolations(page, "calibration");
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  await test.step("a bad file is rejected, and a chosen result is fitted and labeled", async () => {
    await componentNode(page, "API").click();
    await page.keyboard.press("ControlOrMeta+K");
    for (const term of ["load test", "measured"]) {
      await page.getByRole("dialog").getByRole("combobox").fill(term);
      await expect(page.getByRole("option", { name: /^Calibrate from measurements/ })).toBeVisible();
    }
    await page.keyboard.press("Escape");
    await runCommand(page, "k6");
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    const choose = async (name: string, text: string) => {
      const pendingChooser = page.waitForEvent("filechooser");
      await dialog.getByRole("button", { name: "Open result files" }).click();
      await (await pendingChooser).setFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
    };
    await choose("notes.txt", "Nothing was measured.");
    await expect(dialog.getByRole("alert")).toContainText("notes.txt");
    await choose("run.jtl", result);
    await dialog.getByRole("button", { name: "Apply" }).click();
    await expect(inspector.getByRole("row", { name: /^p50 38\sms 3[7-9](?:\.\d)?\sms/ })).toBeVisible();
    await expect(label).toBeVisible();
  });

  await test.step("the measurements can be removed, and Undo also removes the settings", async () => {
    await inspector.getByRole("button", { name: "Calibrate", exact: true }).click();
    await dialog.getByRole("button", { name: "Remove measurements" }).click();
    await expect(inspector.getByRole("button", { name: "Add measurements" })).toBeVisible();
    await page.getByRole("button", { name: /^Undo/ }).click();
    await page.getByRole("button", { name: /^Undo/ }).click();
    await expect(inspector.getByRole("button", { name: "Add measurements" })).toBeVisible();
    await expect(label).toHaveCount(0);
  });
});

test("a rate, a folder, added files, and pages change the preview", async ({ page }, testInfo) => {
  await openHome(page);

  await test.step("a diagram without lines gives the next step after a rate", async () => {
    await dropFile(page, "boxes.mmd", "flowchart LR\n  Users\n  API\n");
    await expect(preview(page)).toContainText("Enter a rate");
    await page.getByLabel("Peak requests per second").fill("200");
    await page.keyboard.press("Tab");
    await expect(preview(page)).not.toContainText("Enter a rate");
    await expect(preview(page)).toContainText("connect its components");
  });

  await preview(page).getByRole("button", { name: "Cancel" }).click();
  await expect(preview(page)).toHaveCount(0);
  await test.step("a dropped folder is read without its dependencies", async () => {
    const files = {
      "compose.yaml": "services:\n  web:\n    image: node:22\n    env_file: .env\n  db:\n    image: postgres:16\n",
      "README.md": "# Shop",
      "node_modules/tool/compose.yaml": "services:\n  stray:\n    image: redis\n",
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(testInfo.outputPath("shop", path)), { recursive: true });
      writeFileSync(testInfo.outputPath("shop", path), text);
    }
    // A script can't create a folder entry, so the browser performs the drop.
    const browser = await page.context().newCDPSession(page);
    const data = { items: [], files: [testInfo.outputPath("shop")], dragOperationsMask: 1 };
    const drag = (type: "dragEnter" | "dragOver" | "drop") =>
      browser.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
    // A real drag repeats its events, and the browser drops only after the page accepts one.
    await expect(async () => {
      await drag("dragEnter");
      await drag("dragOver");
      await expect(page.getByText(/^Drop /)).toBeVisible({ timeout: 500 });
    }).toPass();
    await drag("dragOver");
    await drag("drop");
    await expect(list(page, "Found").getByRole("listitem")).toHaveText([/web/, /db/]);
    await expect(list(page, "Warnings")).toContainText(".env");
  });

  await test.step("the missing file adds its connection", async () => {
    const pendingChooser = page.waitForEvent("filechooser");
    await preview(page).getByRole("button", { name: "choose more files" }).click();
    const buffer = Buffer.from(`DB_HOST=db\nAPP_TOKEN=${secrets[2]}\n`);
    await (await pendingChooser).setFiles({ name: ".env", mimeType: "text/plain", buffer });
    await expect(list(page, "Found")).toContainText("1 connection");
    await expect(list(page, "Warnings")).toHaveCount(0);
    await expectNoSecrets(page);
  });

  await test.step("a broken file names its line and changes nothing", async () => {
    await dropFile(page, "compose.override.yaml", "services:\n  web:\n    image: node:22\n    ports: [80\n");
    await expect(preview(page).getByRole("status")).toContainText(/^compose\.override\.yaml, line \d: /);
    await expect(list(page, "Found").getByRole("listitem")).toHaveCount(2);
    await page.keyboard.press("Escape");
  });

  await test.step("text that's pasted on the home page offers each of its diagrams", async () => {
    const chart = (title: string, body: string) => `## ${title}\n\n\`\`\`mermaid\nflowchart LR\n${body}\n\`\`\`\n`;
    await pasteText(page, chart("Shop", "web --> api --> postgres") + chart("Search", "indexer --> elasticsearch"));
    await expect(list(page, "Found")).toContainText("postgres");
    await preview(page).getByLabel("Page").selectOption({ index: 1 });
    await expect(list(page, "Found").getByRole("listitem")).toHaveText([/indexer/i, /elasticsearch/i]);
    await page.keyboard.press("Escape");
  });

  await test.step("a slow import can be canceled", async () => {
    await page.context().route(/\/import\.worker-[\w-]+\.js$/, () => {});
    await dropFile(page, "compose.yaml", compose);
    const progress = page.getByRole("region", { name: "Import progress" });
    await progress.getByRole("button", { name: "Cancel" }).click();
    await expect(progress).toHaveCount(0);
    await expect(page.getByRole("dialog")).toHaveCount(0);
    expect(await storedDesigns(page)).toEqual([]);
  });
});
