import type { Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { componentNodes, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, savedIndicator } from "./support/editor.ts";
import { expectOutline, outlineEntry } from "./support/screen-reader.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

// Reduced motion makes viewport changes instant.
test.use({ contextOptions: { reducedMotion: "reduce" } });

async function draw(page: Page, ...lines: readonly string[]): Promise<void> {
  await page.keyboard.press("/");
  for (const line of lines) {
    await page.keyboard.type(line);
    await page.keyboard.press("Enter");
  }
  await page.keyboard.press("Escape");
}

/** Activates an entry of the screen reader outline, which selects the item and scrolls it into view. */
async function goTo(page: Page, prefix: string): Promise<void> {
  await outlineEntry(page, prefix).focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: new RegExp(`^${prefix}`) })).toBeFocused();
}

const threeTiers = [
  "Web, client",
  "Web to API",
  "API, service",
  "API to PostgreSQL",
  "PostgreSQL, relational database",
];

test("the screen reader list follows a three-tier design as it is typed, renamed, given a rate, and grouped", async ({
  page,
}) => {
  await openEmptyDesign(page);
  await draw(page, "web->api->pg");
  await expectOutline(page, threeTiers);

  await test.step("label a connection and rename a component", async () => {
    await goTo(page, "API to PostgreSQL");
    await page.keyboard.type("HTTPS");
    await page.keyboard.press("Enter");
    await goTo(page, "PostgreSQL");
    await page.keyboard.type("Booking DB");
    await page.keyboard.press("Enter");
    await expectOutline(page, [
      ...threeTiers.slice(0, 3),
      "API to Booking DB, synchronous, HTTPS",
      "Booking DB, PostgreSQL, relational database",
    ]);
    await expect(page.getByRole("group", { name: /^API to Booking DB/ })).toHaveCount(1);
  });

  await test.step("set a request rate", async () => {
    await goTo(page, "Web, client");
    await page.keyboard.type("1k/s");
    await page.keyboard.press("Enter");
    await expect(componentNode(page, "Web")).toHaveAccessibleName(/1,000 per second/u);
  });

  await test.step("insert a worker into a connection", async () => {
    await goTo(page, "Web to API");
    await page.keyboard.press("Control+ArrowRight");
    await expect(page.getByRole("combobox", { name: /^Suggested after / })).toBeFocused();
    await page.keyboard.type("worker");
    await page.keyboard.press("Enter");
    await expect(page.locator(".react-flow__node input")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(outlineEntry(page, "Web to Worker")).toBeAttached();
    await expect(outlineEntry(page, "Worker to API")).toBeAttached();
    await page.keyboard.press("Control+z");
    await expectOutline(page, ["Web", "Web to API", "API", "API to Booking DB", "Booking DB"]);
  });

  await test.step("group three components in a region", async () => {
    await goTo(page, "Web, client");
    for (const name of ["API", "Booking DB"]) {
      // Tab follows the reading order, which includes the connection between the components.
      await page.keyboard.press("Tab");
      await page.keyboard.press("Tab");
      await expect(componentNode(page, name)).toBeFocused();
      await page.keyboard.press("Shift+Enter");
    }
    await page.keyboard.press("Control+g");
    await page.keyboard.press("r");
    await page.keyboard.type("EU");
    await page.keyboard.press("Enter");
    await expectOutline(page, [
      "EU, region with 3 components",
      "Web, client, in EU",
      "Web to API",
      "API, service, in EU",
      "API to Booking DB",
      "Booking DB, PostgreSQL, relational database, in EU",
    ]);
  });
});

test("the screen reader list includes suggested components, text, and components from the command palette", async ({
  page,
}) => {
  await openEmptyDesign(page);

  await test.step("a three-tier design can be built by keyboard from the suggested next components", async () => {
    await page.keyboard.press("o");
    await page.keyboard.press("Enter");
    await expect(page.locator(".react-flow__node input")).toBeFocused();
    await page.keyboard.press("Enter");
    await expectOutline(page, ["Client, client"]);
    for (const count of [2, 3]) {
      await page.keyboard.press("Control+ArrowRight");
      await expect(page.getByRole("combobox", { name: /^Suggested after / })).toBeFocused();
      await page.keyboard.press("Enter");
      await expect(componentNodes(page)).toHaveCount(count);
      await expect(page.locator(".react-flow__node input")).toBeFocused();
      await page.keyboard.press("Enter");
    }
    await expectOutline(page, [
      "Client, client",
      "Client to Service",
      "Service, service",
      "Service to Relational database",
      "Relational database",
    ]);
  });

  await test.step("text after a reload, and components from the command palette", async () => {
    await clearDesign(page);
    await page.keyboard.press("t");
    await page.keyboard.press("Enter");
    await page.keyboard.type("No seat is sold twice");
    await page.keyboard.press("Escape");
    await expectOutline(page, ["Text: No seat is sold twice"]);
    await expect(savedIndicator(page)).toBeVisible();
    await page.reload();
    await expectOutline(page, ["Text: No seat is sold twice"]);
    await page.keyboard.press("Control+z");
    await expectOutline(page, []);
    for (const query of ["redis", "rabbit"]) {
      await page.keyboard.press("Control+k");
      await page.keyboard.type(query);
      await page.keyboard.press("Enter");
      await expect(page.locator(".react-flow__node input")).toBeFocused();
      await page.keyboard.press("Enter");
    }
    await expect(outlineEntry(page, "Redis, cache")).toBeAttached();
    await expect(outlineEntry(page, "RabbitMQ")).toBeAttached();
  });
});

const shop = [
  "fans->cdn,gw;gw->search api->elastic;gw->booking api->redis,pg,kafka;kafka->mail worker->ses",
  "pg # no seat is sold twice",
];

test("a large diagram is accessible, and the screen reader list reaches every item", async ({ page }) => {
  test.slow();
  await openEmptyDesign(page);
  await draw(page, ...shop);

  await test.step("the canvas has no accessibility violations, with and without metrics", async () => {
    await expect(componentNodes(page)).toHaveCount(11);
    await expect(outlineEntry(page, "Fans, ")).toBeAttached();
    await expectNoViolations(page, "without metrics");
    await draw(page, "fans 1k/s");
    await expect(componentNode(page, "Fans")).toHaveAccessibleName(/per second/);
    await expectNoViolations(page, "with metrics");
  });

  await test.step("the screen reader list names and navigates to every item, including offscreen ones", async () => {
    await page.keyboard.press("Control+a");
    // At maximum zoom, offscreen components are removed from the DOM.
    for (let count = 0; count < 12; count++) await page.keyboard.press("Control+=");
    await expect.poll(() => componentNodes(page).count()).toBeLessThan(11);
    for (const name of ["Fans", "CDN", "Amazon SES", "Note on PostgreSQL: no seat is sold twice"]) {
      await expect(outlineEntry(page, name).first()).toBeAttached();
    }
    await expect(page.getByRole("navigation", { name: "Canvas items" }).getByRole("link")).toHaveCount(22);
    for (const name of ["Amazon SES", "Fans"]) {
      await outlineEntry(page, `${name}, `).focus();
      await page.keyboard.press("Enter");
      await expect(componentNode(page, name)).toBeFocused();
      await expect(componentNode(page, name)).toBeInViewport();
    }
  });
});
