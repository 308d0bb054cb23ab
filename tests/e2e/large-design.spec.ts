import { linkedSystemsFile } from "../bench/support/linked-systems.ts";
import { dropFile } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a design with 1,000 components shows utilization first and computes the load curve on demand", async ({
  page,
}) => {
  test.slow();
  // Delays all worker messages except utilization until the test releases them. On a fast machine, the intermediate
  // state is otherwise too brief to observe.
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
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
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  await dropFile(page, "large.plimsoll.json", linkedSystemsFile(1000));
  const slowExpect = expect.configure({ timeout: 60_000 });
  const progressText = page.getByText("Computing latency, limits, cost, and risks.");
  await slowExpect(progressText).toBeVisible();
  await slowExpect(page.getByText(/^api-199 has the highest utilization: 16.9%/)).toBeVisible();
  await slowExpect(page.locator("#canvas-sentence-api-100")).toContainText("170 per second");
  await page.evaluate(() => window.dispatchEvent(new Event("release")));
  await slowExpect(progressText).toBeHidden();
  await page.getByRole("tab", { name: "Load" }).click();
  await slowExpect(page.getByLabel("p99 latency by traffic").first()).toBeVisible();
});
