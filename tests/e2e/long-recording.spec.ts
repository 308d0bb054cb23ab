import { designName, dropFile, part, savedSign, storedDesign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Builds a design with four arrival traces of the maximum length: 4 million characters with no whitespace. */
function recordings(): string {
  const timesMs = Array.from({ length: 100_000 }, (_, place) => 1_000_000 + place * 10.5);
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
  await expect(page.getByRole("heading", { name: "Draw a system and see how it scales" })).toBeVisible();
  await dropFile(page, "replay.plimsoll.json", recordings());
  await expect(designName(page)).toHaveValue("Replay of a sale", { timeout: 30_000 });
  await expect(savedSign(page)).toBeVisible();
  const { text } = await storedDesign(page, "Replay of a sale");
  expect(text.length).toBeLessThan(1.3 * recordings().length);
  await page.reload();
  await expect(designName(page)).toHaveValue("Replay of a sale", { timeout: 30_000 });
  await expect(part(page, "Shop")).toBeVisible();
});
