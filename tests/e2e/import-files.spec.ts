import { componentNode, runCommand, storedDesign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const file = JSON.stringify({
  format: "plimsoll",
  version: 1,
  name: "From a file",
  nodes: [
    { id: "client", kind: "client" },
    { id: "api", kind: "service" },
  ],
  edges: [{ id: "e", source: "client", target: "api" }],
  journeys: [{ id: "read", source: "client", ratePerSecond: 10 }],
});

/** Drops a file on the page. Runs in the page. */
function drop([name, content]: readonly [string, string]): void {
  const data = new DataTransfer();
  data.items.add(new File([content], name, { type: "application/json" }));
  const event = (type: string) => new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true });
  document.body.dispatchEvent(event("dragenter"));
  document.body.dispatchEvent(event("dragover"));
  document.body.dispatchEvent(event("drop"));
}

test("a dropped file and its exported PNG open as new designs without replacing the current one", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("button", { name: /Primary with read replicas/ }).click();
  await expect(page.getByText("Saved locally")).toBeVisible();
  await page.evaluate(drop, ["a.plimsoll.json", file] as const);
  await expect(page.getByLabel("Design name")).toHaveValue("From a file");
  await runCommand(page, "Export image");
  await page.getByRole("switch", { name: "Include editable design" }).click();
  await page.keyboard.press("Escape");
  const pendingDownload = page.waitForEvent("download");
  await runCommand(page, "Export as PNG");
  const image = await pendingDownload;
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(2);

  const pendingChooser = page.waitForEvent("filechooser");
  await page.getByRole("button", { name: "Import file…" }).click();
  await (await pendingChooser).setFiles(await image.path());
  await expect(page.getByLabel("Design name")).toHaveValue("From a file");
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("link", { name: "Open From a file" })).toHaveCount(2);
});

test("a dropped file reports errors or import notes", async ({ page }) => {
  await page.goto("/");

  await test.step("an invalid file shows the error location and stores nothing", async () => {
    await expect(page.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
    await page.evaluate(drop, ["b.json", file.replace('"target":"api"', '"target":"nowhere"')] as const);
    const dialog = page.getByRole("dialog", { name: `Can't import "b.json"` });
    await expect(dialog).toContainText("nowhere");
    await expect(dialog).toContainText("$.edges[0].target");
    await dialog.getByRole("button", { name: "Close" }).first().click();
    await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(0);
  });

  await test.step("a file over the size limit is rejected", async () => {
    await page.evaluate(() => {
      const huge = new File(new Array<Blob>(60).fill(new Blob([new Uint8Array(1_000_000)])), "huge.json");
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(huge);
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    });
    const dialog = page.getByRole("dialog", { name: `Can't import "huge.json"` });
    await expect(dialog).toContainText("The file is too large.");
    await expect(dialog).toContainText("Expected a file of at most 50 MB.");
    await dialog.getByRole("button", { name: "Close" }).first().click();
  });

  await test.step("a design with a comment opens with notes on what was corrected", async () => {
    await expect(page.getByRole("button", { name: "Import file…" })).toBeVisible();
    const edited = file.replace('"kind":"service"', '// ours\n"kind":"API","name":"Menu"');
    await page.evaluate(drop, ["edited.json", edited] as const);
    await expect(page.getByLabel("Design name")).toHaveValue("From a file");
    await expect(componentNode(page, "Menu")).toBeVisible();
    await page.getByRole("button", { name: "Show details" }).click();
    const dialog = page.getByRole("dialog", { name: 'Import notes for "edited.json"' });
    await expect(dialog).toContainText('Interpreted component type "API" as "service".');
    await expect(dialog).toContainText("Line 2");
  });
});

test("a file without positions shows a loading message, then fits the whole diagram in view", async ({ page }) => {
  const wide = JSON.stringify({
    ...JSON.parse(file),
    nodes: ["client", "api", ...Array.from({ length: 12 }, (_, index) => `part-${index}`)].map((id) => ({
      id,
      kind: id === "client" ? "client" : "service",
    })),
    edges: ["api", ...Array.from({ length: 12 }, (_, index) => `part-${index}`)].map((target, index) => ({
      id: `e${index}`,
      source: index === 0 ? "client" : index % 3 === 0 ? `part-${index - 2}` : "api",
      target,
    })),
  });
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/editor-screen-[\w-]+\.js$/, async (route) => {
    await released;
    await route.continue();
  });
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Import file…" })).toBeVisible();
  await page.evaluate(drop, ["a.json", wide] as const);
  await expect(page.getByText("Loading design…")).toBeVisible();
  release();
  const components = page.getByRole("group", { name: /^(client|api|part-\d+), / });
  for (const name of ["From a file", "Beside it"]) {
    await expect(page.getByLabel("Design name")).toHaveValue(name);
    await expect(components).toHaveCount(14);
    // Auto layout is done when every component has a saved position.
    await expect
      .poll(async () => JSON.parse((await storedDesign(page, name)).text).nodes.every(hasPosition))
      .toBe(true);
    for (const component of await components.all()) await expect(component).toBeInViewport({ ratio: 0.99 });
    if (name === "From a file")
      await page.evaluate(drop, ["b.json", wide.replace("From a file", "Beside it")] as const);
  }
});

function hasPosition(node: { readonly position?: unknown }): boolean {
  return node.position !== undefined;
}
