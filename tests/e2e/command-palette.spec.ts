import { addComponent, boxOf, componentNodes, connections, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, openTemplate, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

test("the command palette has every export and menu action, and opens the manual", async ({ page, context }) => {
  await openTemplate(page);
  const labels = [
    ...["Export as PNG (2×)", "Export report as HTML", "Export report as Markdown", "Export simulation as GIF"],
    ...["Export to another tool", "Image export options", "Copy summary as Markdown", "Copy for GitHub"],
    ...["Copy as SVG", "Copy description", "Copy visible tables"],
  ];
  // A hint or a shortcut can follow the label.
  const labelsOf = (items: Element[]) =>
    items.map((item) => document.createTreeWalker(item, NodeFilter.SHOW_TEXT).nextNode()?.textContent ?? "");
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
  const isListed = (label: string) => commands.includes(label) || commands.includes(`Use ${label.toLowerCase()} theme`);
  expect(labels.filter((label) => !isListed(label))).toEqual([]);

  await page.keyboard.type("manual");
  const [manual] = await Promise.all([context.waitForEvent("page"), page.keyboard.press("Enter")]);
  await expect(manual.getByRole("link", { name: "Getting started" }).first()).toBeVisible();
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
