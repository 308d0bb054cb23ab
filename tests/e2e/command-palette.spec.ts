import type { Page } from "@playwright/test";
import { addComponent, boxOf, componentNodes, connections, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode, openTemplate, runCommand } from "./support/editor.ts";
import { styleBar } from "./support/style.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

async function waitForReport(page: Page): Promise<void> {
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("option", { name: "Copy description", exact: true })).toBeAttached();
  await page.keyboard.press("Escape");
}

// A hint or a shortcut can follow the label.
const labelsOf = (items: Element[]) =>
  items.map((item) => document.createTreeWalker(item, NodeFilter.SHOW_TEXT).nextNode()?.textContent ?? "");

test("the command palette has every export and menu action, and opens the manual", async ({ page, context }) => {
  await openTemplate(page);
  await waitForReport(page);
  const labels = [
    ...["Export as PNG (2×)", "Export report as HTML", "Export report as Markdown"],
    ...["Export to another tool", "Export image", "Copy summary as Markdown", "Copy for GitHub"],
    ...["Copy as SVG", "Copy description", "Copy visible tables"],
  ];
  const menu = page.getByRole("menu");
  for (const openMenu of [
    () => page.getByRole("button", { name: "Menu", exact: true }).click(),
    () => page.locator(".react-flow__pane").click({ button: "right", position: { x: 4, y: 4 } }),
    () => componentNode(page, "Redirect API").click({ button: "right" }),
  ]) {
    await openMenu();
    const items = menu.locator("[role^=menuitem]:not([aria-haspopup])");
    await expect(items.last()).toBeInViewport({ ratio: 1 });
    labels.push(...(await items.evaluateAll(labelsOf)));
    await page.keyboard.press("Escape");
    await expect(menu).toHaveCount(0);
  }
  await page.keyboard.press("Control+k");
  const options = page.getByRole("dialog", { name: "Commands" }).getByRole("option");
  await expect(options.first()).toBeVisible();
  const commands = await options.evaluateAll(labelsOf);
  labels.push("Component palette", "Show all numbers", "Show logos", "Zoom with mouse wheel", "Single-key shortcuts");
  labels.push("Use system theme", "Use light theme", "Use dark theme");
  expect(labels.filter((label) => !commands.includes(label))).toEqual([]);
  expect(commands).not.toContain("Redo");
  for (const [query, result] of [
    ["redo", /^Redo.*Nothing to redo/],
    ["gif", /^Export simulation as GIF/],
  ] as const) {
    await page.keyboard.type(query);
    await expect(options.filter({ hasText: result })).toBeVisible();
    await page.keyboard.press("ControlOrMeta+a");
  }

  await page.keyboard.type("manual");
  const [manual] = await Promise.all([context.waitForEvent("page"), page.keyboard.press("Enter")]);
  await expect(manual.getByRole("link", { name: "Getting started" }).first()).toBeVisible();
});

test("each menu has only the common actions, and a card has at most eight", async ({ page }) => {
  await openTemplate(page);
  await waitForReport(page);
  async function expectMenu(labels: readonly string[]): Promise<void> {
    await expect.poll(() => page.locator("[role^=menuitem]").evaluateAll(labelsOf)).toEqual(labels);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("menu")).toHaveCount(0);
  }
  const openMore = () => styleBar(page).getByRole("button", { name: "More" }).click();
  const copies = ["Copy", "Duplicate selection"];

  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expectMenu([
    ...["Show all designs", "Import file", "Export image", "Present", "Show components as icons"],
    ...["Show design settings", "New proposal", "Version history", "More tools", "Preferences"],
    ...["Manual", "System design guide", "Keyboard shortcuts"],
  ]);

  await page.getByRole("group", { name: /^Redirect API to Links DB/ }).dispatchEvent("click");
  await openMore();
  await expectMenu([
    "What if it fails",
    "Change connection rate",
    "Rename",
    "Reverse direction",
    "Display only",
    "Delete selection",
  ]);

  const cardLabels = ["What if it fails", "Compare with…", "Rename", "Open as view", "Group", ...copies];
  await componentNode(page, "Links DB").click({ button: "right" });
  await expect(page.locator("[role^=menuitem]")).toHaveCount(8);
  await expectMenu([...cardLabels, "Delete selection"]);

  await componentNode(page, "Redirect API").click({ modifiers: ["Shift"] });
  await openMore();
  await expectMenu(["What if it fails", "Open as view", "Group", ...copies, "Delete selection"]);

  await page.getByRole("group", { name: /^Region eu-west, / }).dispatchEvent("click");
  await openMore();
  await expectMenu([
    "What if it fails",
    "Rename",
    "Open as view",
    "Collapse group",
    "Ungroup",
    ...copies,
    "Delete selection",
  ]);

  await runCommand(page, "Open as view");
  await expect(page.getByRole("tablist", { name: "Views" })).toBeVisible();
  await componentNode(page, "Links DB").click({ button: "right" });
  await expectMenu([...cardLabels, "Remove from view"]);
});

test("a menu hands over to the picker or dialog that it opens, and can unlock a card", async ({ page }) => {
  await openTemplate(page);
  const choose = (name: RegExp) => page.getByRole("menuitem", { name }).click();
  const card = componentNode(page, "Links DB");

  await card.click({ button: "right" });
  await choose(/^Group/);
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await page
    .getByRole("menu", { name: "Group as" })
    .getByRole("menuitem", { name: /^Group/ })
    .click();
  await expect(page.getByRole("button", { name: /^Undo.*Add group around/ })).toBeEnabled();
  await expect(page.locator(".react-flow__node:focus")).toHaveAccessibleName(/^Group/);
  await page.keyboard.press("ControlOrMeta+z");

  await card.click();
  await page.keyboard.press("ControlOrMeta+Shift+l");
  await card.click({ button: "right" });
  await choose(/^Lock or unlock/);
  await expect(page.getByRole("button", { name: /^Undo.*Unlock/ })).toBeEnabled();

  const menu = page.getByRole("button", { name: "Menu", exact: true });
  for (const _ of ["loads the dialog", "opens it at once"]) {
    await menu.click();
    await choose(/^Export image/);
    await expect(page.getByRole("tab", { name: /^Image/ })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(menu).toBeFocused();
  }
});

test("the command palette keeps its best match in view while you type", async ({ page }) => {
  await openTemplate(page);
  await page.keyboard.press("Control+k");
  await page.keyboard.type("group", { delay: 100 });
  await expect(page.getByRole("dialog").getByRole("option", { selected: true })).toBeInViewport();
});

const shortcuts: Readonly<Record<string, string>> = {
  "Move to group": "Ctrl Shift M",
  "Lock or unlock": "Ctrl Shift L",
  "Zoom to selection": "Shift 2",
  "Expand or collapse shards": "Shift E",
  "Show risks for component": "Shift F",
  "Stop simulation": "Shift X",
  Cut: "Ctrl X",
  Paste: "Ctrl V",
};

test("the command palette runs the actions that the menus leave out, with their shortcuts", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openEmptyDesign(page);
  await pasteText(page, "fans 1k/s -> api -> redis, postgres 4 shards\napi -> search api, cart api, user api");
  await waitForReport(page);
  const palette = page.getByRole("dialog", { name: "Commands" });
  /** Fails if the action isn't the first result, is unavailable, or has lost its shortcut. */
  async function run(label: string): Promise<void> {
    await page.keyboard.press("Control+k");
    await page.keyboard.insertText(label);
    const option = palette.getByRole("option").first();
    await expect.poll(() => option.evaluateAll(labelsOf)).toEqual([label]);
    await expect(option).not.toHaveClass(/unavailable/);
    const shortcut = shortcuts[label];
    if (shortcut !== undefined) await expect(option.locator("kbd")).toHaveText(shortcut);
    await option.click();
    await expect(palette.getByRole("option", { name: label })).toHaveCount(0);
  }
  const select = (name: string) => componentNode(page, name).dispatchEvent("click");

  await page.getByRole("group", { name: /^API to PostgreSQL/ }).dispatchEvent("click");
  await run("Run in parallel with previous call");
  await run("Run sequentially");

  await select("API");
  await page.keyboard.press("Alt+Shift+ArrowRight");
  await run("Reset size");
  for (const [name, label] of [
    ["API", "Connect to component"],
    ["API", "Edit description"],
    ["API", "Move to group"],
    ["API", "Number steps"],
    ["API", "Set color to red"],
    ["Fans", "Copy step numbers from journey"],
    ["Fans", "Add step legend"],
    ["PostgreSQL", "Show risks for component"],
    ["PostgreSQL", "Expand or collapse shards"],
    ["PostgreSQL", "Lock or unlock"],
    ["Redis", "Zoom to selection"],
    ["Redis", "Zoom to fit"],
    ["Redis", "Back up all designs"],
    ["Redis", "Set a goal"],
    ["Cart API", "Collapse similar components"],
    ["Redis", "Cut"],
    ["API", "Paste"],
  ] as const) {
    await test.step(label, async () => {
      await select(name);
      await run(label);
      await page.keyboard.press("Escape");
    });
  }

  for (const label of ["Open failure drill", "Practice failure drills"]) {
    await select("API");
    await run(label);
    const drill = page.getByRole("dialog", { name: "Failure drill" });
    await expect(drill.getByRole("heading", { level: 3 }).first()).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(drill).toHaveCount(0);
  }

  await run("Simulate");
  await run("Recover from failures");
  await run("Stop simulation");

  await select("API");
  await run("New view: Selection");
  await select("API");
  await run("Add neighbors to view");
  await select("Fans");
  await run("Delete from design");
  await expect(componentNode(page, "Fans")).toHaveCount(0);
});

test("component search and the command palette add components", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("Enter adds the first component search result, and dropping a connection on empty canvas opens the same search", async () => {
    const search = page.getByRole("searchbox", { name: "Search components" });
    for (const [query, name] of [
      ["client", "Client"],
      ["cdn", "CDN"],
    ] as const) {
      await page.getByRole("button", { name: "More components" }).click();
      await search.fill(query);
      await search.press("Enter");
      await page.keyboard.press("Enter");
      await expect(componentNode(page, name)).toBeFocused();
    }
    await expect(search).toBeHidden();

    const cdn = await boxOf(componentNode(page, "CDN"));
    await componentNode(page, "CDN").locator('[data-side="bottom"]').hover();
    await page.mouse.down();
    await page.mouse.move(cdn.x + 60, cdn.y + 160, { steps: 6 });
    await page.mouse.up();
    await expect(page.getByRole("combobox", { name: "Suggested after CDN" })).toBeFocused();
    await page.keyboard.type("service");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Service")).toBeFocused();
    await expect(page.getByRole("group", { name: /^CDN to Service/ })).toHaveCount(1);
    await expect(componentNodes(page)).toHaveCount(3);
  });

  await clearDesign(page);
  await test.step("an unavailable command shows the reason and runs nothing else", async () => {
    await runCommand(page, "connect");
    const commands = page.getByRole("dialog", { name: "Commands" });
    await expect(commands.getByRole("status")).toHaveText(
      "“Connect to component” is unavailable: Select one component first.",
    );
    await page.keyboard.press("Escape");
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("a name and Enter add the component after the selected one", async () => {
    await addComponent(page, "service");
    await expect(componentNode(page, "Service")).toBeFocused();
    await page.keyboard.press("Control+k");
    await page.keyboard.type("redis");
    await expect(page.getByRole("option", { name: /^Add Redis after Service/ })).toHaveAttribute(
      "aria-selected",
      "true",
    );
    await page.keyboard.press("Escape");
    await addComponent(page, "redis");
    await expect(componentNode(page, "Redis")).toBeFocused();
    await expect(page.getByRole("group", { name: /^Service to Redis/ })).toHaveCount(1);
    // A simulation would ask for a client, because the design has no traffic.
    await expect(page.getByLabel("Messages").getByRole("button", { name: "Add client" })).toHaveCount(0);

    // With nothing selected, the new component isn't connected.
    for (const [query, name] of [
      ["bounded context", "Boundary"],
      ["rabbit", "RabbitMQ classic queue"],
      ["lambda", "AWS Lambda"],
    ] as const) {
      await page.keyboard.press("Escape");
      await addComponent(page, query);
      await expect(page.getByRole("group", { name: new RegExp(`^${name}, `) })).toHaveCount(1);
    }
    await expect(connections(page)).toHaveCount(1);
  });
});
