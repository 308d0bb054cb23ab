import { neighbors } from "../bench/support/neighbors.ts";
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
      constructor(address: string | URL, options?: WorkerOptions) {
        super(address, options);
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
  await dropFile(page, "large.plimsoll.json", neighbors(1000));
  const patient = expect.configure({ timeout: 60_000 });
  const waiting = page.getByText("Computing latency, limits, cost, and risks.");
  await patient(waiting).toBeVisible();
  await patient(page.getByText(/^api-199 has the highest utilization: 16.9%/)).toBeVisible();
  await patient(page.locator("#canvas-sentence-api-100")).toContainText("170 per second");
  await page.evaluate(() => window.dispatchEvent(new Event("release")));
  await patient(waiting).toBeHidden();
  await page.getByRole("tab", { name: "Load" }).click();
  await patient(page.getByLabel("p99 latency by traffic").first()).toBeVisible();
});
