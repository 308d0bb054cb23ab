import type { Page } from "@playwright/test";
import { metricTile } from "./support/analysis-pane.ts";
import { boxOf } from "./support/canvas.ts";
import {
  componentNode,
  currentLoad,
  dropFile,
  loadSlider,
  openHome,
  openTemplate,
  runCommandWhenAnalyzed,
} from "./support/editor.ts";
import { waitForRanges } from "./support/likely-ranges.ts";
import { expect, test } from "./support/test.ts";

test("dragging the load slider updates metrics and shows overload", async ({ page }) => {
  await openTemplate(page);
  const bottleneck = componentNode(page, "Redirect API");
  await expect(bottleneck).toHaveAccessibleName(/utilization [\d.]+%, [\d,]+ per second/u);
  const latency = metricTile(page, "p99 latency");
  await expect(latency).toContainText(/\d\s?ms/u);
  const field = page.getByRole("textbox", { name: "Load", exact: true });
  const track = loadSlider(page).locator("..");
  const trackBox = await boxOf(track);

  const { x, y } = await sliderCenter(page);
  await page.mouse.move(x, y);
  await page.mouse.down();
  const loads = [await currentLoad(page)];
  for (let offset = 4; offset <= 80; offset += 4) {
    await page.mouse.move(x + offset, y);
    loads.push(await currentLoad(page));
  }
  expect(loads, "the slider follows the pointer").toEqual([...loads].sort((first, second) => first - second));
  const load = loads.at(-1) ?? 0;
  expect(load).toBeGreaterThan(2.5);
  await expect(field).toHaveValue(/^[\d,]+,000$/);
  expect(await boxOf(track), "Keep and Reset don't move the slider").toEqual(trackBox);
  await expect(bottleneck).toHaveAccessibleName(/overloaded/u);
  await expect(latency).toContainText("Overloaded");
  // Redirect API saturates first, but every journey passes the gateway, so it fails the most requests.
  const overloads = page.getByRole("region", { name: "Answer" }).getByRole("rowheader");
  await expect(overloads).toContainText(["Edge gateway", "Redirect API"]);

  for (let offset = 80; offset >= -80; offset -= 8) await page.mouse.move(x + offset, y);
  await page.mouse.up();
  const low = await currentLoad(page);
  expect(low).toBeLessThan(0.5);
  await expect(bottleneck).not.toHaveAccessibleName(/overloaded/u);
  await expect(bottleneck).toHaveAccessibleName(/utilization [\d.]+%, [\d,]+ per second/u);
  await expect(latency).toContainText(/\d\s?ms/u);

  await page.getByRole("button", { name: "Reset load" }).click();
  await expect(bottleneck).toHaveAccessibleName(/34,700 per second/u);

  await test.step("a typed load is a preview until it's kept, as one edit", async () => {
    const peak = await field.inputValue();
    await field.fill("1");
    await field.press("Enter");
    await expect(field).toHaveAccessibleDescription(/You can preview [\d,]+ to/);
    await field.fill(String(1.5 * Number(peak.replace(",", ""))));
    await expect(bottleneck).toHaveAccessibleName(/52,\d+ per second/u);
    await page.getByRole("button", { name: "Keep load" }).click();
    await expect(loadSlider(page)).toBeFocused();
    expect(await currentLoad(page)).toBe(1);
    await expect(field).toHaveValue(/^57,/);
    await page.getByRole("button", { name: "Undo: Keep load" }).click();
    await expect(field).toHaveValue(peak);
    await expect(bottleneck).toHaveAccessibleName(/34,700 per second/u);
  });

  await test.step("a command sets the slider to max throughput, and that tile shows its explanation", async () => {
    await runCommandWhenAnalyzed(page, "Set load to max throughput");
    await expect(bottleneck).toHaveAccessibleName(/ 99\.\d+%/u);
    expect(await currentLoad(page)).toBeCloseTo(1.83, 1);
    await metricTile(page, "Max throughput").click();
    const explanation = page.getByRole("region", { name: /^Explanation/ });
    await expect(explanation).toContainText("Redirect API");
    await page.keyboard.press("Escape");
    await expect(explanation).toHaveCount(0);
  });
});

async function sliderCenter(page: Page): Promise<{ readonly x: number; readonly y: number }> {
  const box = await loadSlider(page).boundingBox();
  if (box === null) throw new Error("The load slider isn't visible");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

test("a short simulation refines the latency after the load settles", async ({ page }) => {
  const server = (latencyMs: number, more: object) => ({
    concurrency: 1,
    latencyMs,
    capacityPerSecond: 1000 / latencyMs,
    ...more,
  });
  await openHome(page);
  await dropFile(
    page,
    "bounded.plimsoll.json",
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [
        { id: "order", name: "Order", source: "web", ratePerSecond: 80, latencyTargets: [{ percentile: 90, ms: 90 }] },
      ],
      nodes: [
        { id: "web", kind: "client", name: "Web" },
        { id: "api", kind: "service", name: "API", settings: server(10, { variability: 0, queueLimit: 4 }) },
        { id: "stock", kind: "service", name: "Stock", settings: server(10, { variability: 0.5 }) },
      ],
      edges: [
        { id: "a", source: "web", target: "api" },
        { id: "b", source: "api", target: "stock" },
      ],
    }),
  );
  const tile = metricTile(page, "p99 latency");
  await expect(tile).toContainText(/ms ±[\d.]+%/u, { timeout: 60_000 });
  await waitForRanges(page);
  const refinedText = await tile.innerText();
  const { x, width, height } = await boxOf(tile);

  await loadSlider(page).press("ArrowLeft");
  await expect(tile, "the analytic result comes first").not.toContainText("±");
  // The analytic result misses the SLO, so a fix appears above the tiles.
  expect(await boxOf(tile), "the tile keeps its size").toMatchObject({ x, width, height });
  await page.getByRole("button", { name: "Reset load" }).click();
  await expect(tile).toHaveText(refinedText, { useInnerText: true });

  await tile.click();
  await page.getByRole("button", { name: "Percentiles", exact: true }).click();
  await page.getByRole("button", { name: /explain p99 latency$/ }).click();
  await expect(page.getByLabel(/^Explanation/)).toContainText(
    /short simulation \(±[\d.]+% at 95% confidence\), because/u,
  );
});
