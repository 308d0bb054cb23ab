import { linkedSystemsFile } from "../bench/support/linked-systems.ts";
import { bySize } from "../support/sample-size.ts";
import { metricTile, openTab } from "./support/analysis-pane.ts";
import { dropFile } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a large design shows utilization first and computes the load curve on demand", async ({ page }) => {
  test.slow();
  // Delays all analysis results except utilization until the test releases them. On a fast machine, the intermediate
  // state is otherwise too brief to observe.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (String(url).includes("import.worker")) return;
        const released = new Promise((resolve) => window.addEventListener("release", resolve));
        this.addEventListener("message", (event) => {
          if (event.data.type === "loads") return;
          event.stopImmediatePropagation();
          void released.then(() => this.onmessage?.(event));
        });
      }
    };
  });
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  await dropFile(page, "large.plimsoll.json", linkedSystemsFile(bySize({ small: 200, full: 1000 })));
  const slowExpect = expect.configure({ timeout: 60_000 });
  const maxThroughput = metricTile(page, "Max throughput");
  await slowExpect(page.locator("#canvas-sentence-api-20")).toContainText("114 per second");
  await expect(maxThroughput).toContainText("Computing");
  await page.evaluate(() => window.dispatchEvent(new Event("release")));
  await slowExpect(maxThroughput).toContainText(/\d req\/s/);
  await openTab(page, "Performance");
  await slowExpect(page.getByRole("figure", { name: /^Latency of .* by total traffic/ })).toBeVisible();
});
