import { componentNode, designName, dropFile, savedIndicator, storedDesign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Builds a design with four arrival traces of the maximum length: 4 million characters with no whitespace. */
function buildTraceDesign(): string {
  const timesMs = Array.from({ length: 100_000 }, (_, index) => 1_000_000 + index * 10.5);
  const arrivals = { pattern: "trace", timesMs, periodMs: 3_000_000 };
  return JSON.stringify({
    format: "plimsoll",
    version: 1,
    name: "Replay of a sale",
    journeys: ["browse", "search", "buy", "track"].map((id) => ({ id, source: "visitors", arrivals })),
    nodes: [
      { id: "visitors", kind: "client", name: "Visitors" },
      { id: "shop", kind: "service", name: "Shop" },
    ],
    edges: [{ id: "e", source: "visitors", target: "shop" }],
  });
}

test("a design with large arrival traces saves and reopens", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
  await dropFile(page, "replay.plimsoll.json", buildTraceDesign());
  await expect(designName(page)).toHaveValue("Replay of a sale", { timeout: 30_000 });
  await expect(savedIndicator(page)).toBeVisible();
  const { text } = await storedDesign(page, "Replay of a sale");
  expect(text.length).toBeLessThan(1.3 * buildTraceDesign().length);
  await page.reload();
  await expect(designName(page)).toHaveValue("Replay of a sale", { timeout: 30_000 });
  await expect(componentNode(page, "Shop")).toBeVisible();
});
