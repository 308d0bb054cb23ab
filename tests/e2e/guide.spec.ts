import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { analysisTab, openInspectorGroup, openTab } from "./support/analysis-pane.ts";
import { clickMenuItem, componentNode, dropFile, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { ticketBooking } from "./support/ticket-booking.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const guidePane = (page: Page) => page.getByRole("region", { name: "Guide", exact: true });

test.beforeEach(async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  await dropFile(page, "tickets.plimsoll.json", ticketBooking(640));
  await expect(componentNode(page, "Elasticsearch")).toContainText("%");
});

test("the guide opens from several places, and applies its advice to the design", async ({ page }) => {
  const guide = guidePane(page);

  await test.step("it opens from the command palette and from a component's documentation", async () => {
    await page.keyboard.press("Control+k");
    await page.keyboard.type("celeb");
    await expect(page.getByRole("option", { name: /^Fan-out on write/ })).toBeVisible();
    await page.keyboard.type("rity");
    await expect(page.getByRole("option", { name: /^Fan-out on write/ })).toHaveAttribute("aria-selected", "true");
    await page.keyboard.press("Enter");
    await expect(guide.getByRole("heading", { level: 2 })).toBeFocused();
    await guide.getByLabel("Mean followers").fill("10");
    await expect(guide).toContainText(/Push: 5,000\swrites\/s/);
    await guide.getByRole("button", { name: "Close" }).click();
    await expect(analysisTab(page, "Overview")).toBeFocused();

    await componentNode(page, "Kafka").click();
    await openInspectorGroup(page, "Name and type");
    await page.getByRole("button", { name: "How it's modeled" }).click();
    await page.getByRole("button", { name: "Queue vs. stream vs. topic" }).click();
    await guide.getByRole("button", { name: "Compare all options" }).click();
    await expect(page.getByRole("dialog").getByRole("row", { name: /One of several workers/ })).toContainText(
      "very good",
    );
    await expectAccessible(page, "the comparison table", "dialog[open]");
  });

  await test.step("the guide evaluates a cache for the design, previews its position, and adds it", async () => {
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await guide.getByRole("button", { name: "Close" }).click();
    await openTab(page, "Overview");
    await clickMenuItem(page, "System design guide");
    await expect(guide.getByRole("searchbox")).toBeFocused();
    await page.keyboard.type("caching");
    const experiment = guide.getByRole("region", { name: "In this design" });
    await expect(experiment).toContainText("Adding a cache in front of Elasticsearch is recommended");
    await expect(experiment).toContainText(/cache hits: 40% utilization/);
    await guide.getByRole("button", { name: "2 sources" }).click();
    await expect(guide.getByRole("list", { name: "Sources" })).toContainText("Cache-Aside");
    await expectAccessible(page, "the guide", "[data-region=pane]");
    await experiment.getByRole("button", { name: /^Add to design/ }).hover();
    await expect(page.locator("[data-ghost]")).toContainText("Elasticsearch cache");
    await experiment.getByRole("button", { name: /^Add to design/ }).click();
    await expect.poll(() => utilization(page, "Elasticsearch")).toBe(40);
    await expect(page.locator("[data-ghost]")).toHaveCount(0);
    await page.keyboard.press("Control+z");
    await expect(experiment).toContainText("Adding a cache in front of Elasticsearch is recommended");

    await page.keyboard.press("=");
    await clickMenuItem(page, "System design guide");
    await guide.getByRole("searchbox").fill("caching");
    await expect(guide).not.toContainText(/%|Elasticsearch|\/s/);
    await guide.getByRole("button", { name: "Add cache" }).click();
    await expect(page.locator(".react-flow__node-component")).toHaveCount(12);
    await guide.getByRole("button", { name: "Open example: URL shortener" }).click();
    await expect(componentNode(page, "Redirect API")).toBeVisible();
  });
});

test("every guide page fits without scrolling", async ({ page }) => {
  test.slow();
  const guide = guidePane(page);
  await clickMenuItem(page, "System design guide");
  await guide.getByRole("button", { name: "By problem" }).click();
  const next = guide.locator("footer span button");
  for (;;) {
    await expect(guide.locator("[aria-busy=true]")).toHaveCount(0);
    const { title, over: overflow } = await guide.locator("article").evaluate((article) => ({
      title: article.querySelector("h2")?.textContent ?? "",
      over: Math.max(article.scrollHeight - article.clientHeight, article.scrollWidth - article.clientWidth),
    }));
    expect.soft(overflow, title).toBe(0);
    if ((await next.count()) === 0) break;
    await next.dispatchEvent("click");
  }
});
