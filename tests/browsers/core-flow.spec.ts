import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { legibleNames } from "../e2e/support/card-names.ts";
import { test } from "./test.ts";
import type { Target } from "./user.ts";

const compose = `services:
  proxy: { image: nginx, ports: ["80:80"], depends_on: [shop] }
  shop: { build: ., depends_on: [db] }
  db: { image: "postgres:16" }
`;
const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url), "utf8");

const button = (label: RegExp): Target => ["button", label];
const card = (label = /./): Target => [".react-flow__node-component", label];
const connection = (label: RegExp): Target => [".react-flow__edge", label];
const saved: Target = ["[data-state=saved]"];
const maxThroughput: Target = ["[role=tabpanel]", /Max throughput\s*[1-9]/];
const storageOffer = button(/^Allow persistent storage/);

test("a design can be drawn, saved, imported, simulated, laid out, and exported", async ({ user }, info) => {
  const { driver } = user;
  const promptsForStorage = info.project.name === "firefox";
  let stepCount = 0;
  const step = (title: string, body: () => Promise<void>) =>
    test.step(title, async () => {
      await body().finally(() => driver.screenshot(info.outputPath(`step-${++stepCount}.png`)));
      expect((await user.readLog()).errors).toEqual([]);
    });
  const importFromHome = async (name: string, text: string) => {
    await user.click(button(/^All designs/));
    await user.find(button(/^Blank canvas/));
    await user.dropFile(name, text);
  };
  const closeDialog = async () => {
    await driver.press("Escape");
    await user.expectCount(["dialog[open]"], 0);
  };
  const expectLegibleNames = (count: number) =>
    expect.poll(() => legibleNames({ evaluate: driver.run })).toHaveLength(count);

  await step("a template opens with metrics, and without a storage prompt", async () => {
    await user.click(button(/^URL shortener/));
    await user.find(saved);
    await user.find(maxThroughput);
    await user.expectCount(storageOffer, 0);
    expect((await user.readLog()).persistCalls).toBe(info.project.name === "chromium" ? 1 : 0);
  });

  await step("the first connection after a palette drag succeeds", async () => {
    await user.drag(["[data-palette-kind=worker]"], { x: 220, y: 700 }, () => user.find(["[data-placement-preview]"]));
    await user.type("Mailer");
    await driver.press("Enter");
    await user.hover(card(/^Mailer/));
    await user.drag([".react-flow__node.selected [data-side=right]"], await user.find(card(/^Click counts/)));
    await user.expectCount(connection(/^Mailer to Click counts/), 1);
  });

  await step("the clipboard copies a component", async () => {
    await user.click(card(/^Mailer/));
    await user.find([".react-flow__node.selected", /^Mailer/]);
    await driver.press("Control+c");
    await user.hover({ x: 220, y: 590 });
    await driver.press("Control+v");
    await user.expectCount(card(/^Mailer/), 2);
  });

  await step("a shape is drawn, named in Markdown, and colored", async () => {
    await user.runCommand("Add diamond");
    await user.find(["svg[data-tool]"]);
    await user.drag({ x: 130, y: 130 }, { x: 290, y: 230 });
    await user.find([".react-flow__node textarea:focus"]);
    await user.type("**Paid**");
    await driver.press("Escape");
    await user.click(button(/^Color:/));
    await user.click(["[role=menuitemcheckbox]", /^Red$/]);
    const readPaint = () =>
      [...document.querySelectorAll(".react-flow__node.selected :is(path, text, tspan)")].flatMap((element) => {
        const { fill, fontWeight } = getComputedStyle(element);
        return [fill, `${element.textContent} ${fontWeight}`];
      });
    await expect.poll(() => driver.run(readPaint)).toEqual(expect.arrayContaining(["rgb(253, 228, 230)", "Paid 600"]));
  });

  await step("quick add draws a sketch", async () => {
    await driver.press("/");
    await user.type("staff 20/s -> billing api x2 -> mysql");
    await driver.press("Enter");
    await user.expectCount(connection(/^(Staff|Billing API) to /), 2);
    await user.find(saved);
    await user.expectCount(storageOffer, promptsForStorage ? 1 : 0);
  });

  await step("the storage prompt opens only from its button, and the edits survive a reload", async () => {
    if (promptsForStorage) {
      expect((await user.readLog()).persistCalls).toBe(0);
      await user.click(storageOffer);
      await expect.poll(() => user.readLog()).toMatchObject({ persistCalls: 1 });
    }
    await user.reload();
    await user.expectCount(card(/^(Mailer|Billing API)/), 3);
    await user.find(maxThroughput);
    await user.expectCount(storageOffer, 0);
  });

  await step("the text pane edits the design, and shares its undo history", async () => {
    await user.click(button(/^Text$/));
    await user.find(["[data-text-editor]:focus-within"]);
    await driver.press("Control+a");
    await driver.type("buyers 50/s -> shop api x3 -> ledger db");
    await user.expectCount(connection(/^(Buyers to Shop API|Shop API to Ledger DB)/), 2);
    await user.expectCount(card(), 3);
    await driver.press("Control+z");
    await user.expectCount(card(/^Ledger DB/), 0);
    await driver.press("Control+e");
    await user.expectCount(["[data-text-editor]"], 0);
  });

  await step("a Compose file imports", async () => {
    await importFromHome("compose.yaml", compose);
    await user.click(["dialog input[inputmode=decimal]"]);
    await user.type("200");
    await driver.press("Tab");
    await user.click(button(/^Import \d+ components/));
    await user.find(saved);
    await user.find(card(/^shop, .*utilization \d+%, 200/));
  });

  await step("Ctrl+K works after a reload and an import", async () => {
    await driver.press("Control+k");
    await user.find(["dialog[open] input:focus"]);
    await closeDialog();
  });

  await step("a simulation plays", async () => {
    await user.click(button(/^Simulate$/));
    await user.find(["figure", /req\/s, [1-9][\d,]*\soffered/]);
  });

  await step("a 29-component design shows every name", async () => {
    await importFromHome("food.plimsoll.json", food);
    await user.find(maxThroughput);
    await expectLegibleNames(29);
  });

  await step("Auto layout moves the components, and keeps every name in view", async () => {
    const before = await user.findAll(card());
    await user.runCommand("Auto layout");
    await user.find(button(/^Undo.*[Aa]uto layout/));
    await expect.poll(() => user.findAll(card())).not.toEqual(before);
    await user.find(card());
    await expectLegibleNames(29);
  });

  await step("the report opens for printing", async () => {
    await user.runCommand("Print or save");
    await expect.poll(() => user.readLog()).toMatchObject({ printCalls: 1 });
    const report = await driver.run(() => {
      const paper = document.querySelector("dialog[open] > div")?.shadowRoot;
      return {
        text: paper?.textContent,
        imageWidths: [...(paper?.querySelectorAll("img") ?? [])].map((image) => image.naturalWidth),
      };
    });
    expect(report.text).toContain("Checkout");
    expect(report.imageWidths).not.toEqual([]);
    expect(report.imageWidths).not.toContain(0);
  });

  // This step is last, because WebKitGTK's download bar moves the page on the screen.
  await step("the diagram exports as an image", async () => {
    await closeDialog();
    await user.runCommand("Export as PNG");
    await expect.poll(async () => (await user.readLog()).imageWidths[0] ?? 0).toBeGreaterThan(500);
  });
});
