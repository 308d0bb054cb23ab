import { metaPolicy } from "#src/server/security-headers.mjs";
import { expect, test } from "./support/test.ts";

test("a design loads without contacting another host, and only the simulation worker can run WebAssembly", async ({
  page,
  baseURL,
}) => {
  const origins = new Set<string>();
  page.on("request", (request) => origins.add(new URL(request.url()).origin));
  const workers = ["analysis", "local-backup"].map((name) =>
    page.waitForEvent("worker", (worker) => worker.url().includes(`/assets/${name}.worker-`)),
  );
  await page.goto("/");
  // src/server/static-server.test.ts checks the policy in the response header.
  await expect(page.locator('meta[http-equiv="Content-Security-Policy"]')).toHaveAttribute("content", metaPolicy);
  await page.getByText("URL shortener").first().click();
  expect(await Promise.all(workers)).toHaveLength(2);

  // WebAssembly is allowed in the simulation worker, but not in the page.
  const started = page.waitForEvent("worker", (worker) => worker.url().includes("/assets/simulation.worker-"));
  await page.getByRole("button", { name: "Simulate", exact: true }).click();
  const simulator = await started;
  expect(await simulator.evaluate(compilesWebAssembly)).toBe(true);
  expect(await page.evaluate(compilesWebAssembly)).toBe(false);
  expect([...origins]).toEqual([new URL(baseURL ?? "").origin]);
});

function compilesWebAssembly(): boolean {
  try {
    return new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)) instanceof WebAssembly.Module;
  } catch {
    return false;
  }
}

test.describe("injected errors", () => {
  test.use({
    expectedFaults:
      /script-src-elem blocked inline|require-trusted-types-for|Content Security Policy|This document requires|planted/,
  });

  test("an inline script is blocked and reported", async ({ page, faults }) => {
    await page.goto("/");
    await page.evaluate(addInlineScript);
    await expect
      .poll(() => faults)
      .toContainEqual(expect.stringMatching(/^content policy: (?:script-src-elem|require-trusted-types-for) blocked/));
    await expect(page).not.toHaveTitle("breached");
  });

  test("assigning a string to innerHTML is blocked and reported", async ({ page, faults }) => {
    await page.goto("/");
    const errorText = await page.evaluate(() => {
      try {
        document.body.innerHTML = "<p>breached</p>";
        return "";
      } catch (error) {
        return String(error);
      }
    });
    expect(errorText).toContain("TypeError");
    await expect.poll(() => faults).toContainEqual(expect.stringContaining("require-trusted-types-for"));
  });

  test("console errors and uncaught exceptions are reported", async ({ page, faults }) => {
    await page.goto("/");
    await page.evaluate(() => console.error("planted on the console"));
    await expect.poll(() => faults).toContainEqual(expect.stringContaining("console: planted on the console"));
    await page.evaluate(() => void setTimeout(() => JSON.parse("planted")));
    await expect.poll(() => faults).toContainEqual(expect.stringMatching(/^uncaught: .*planted/));
  });
});

test("a page error fails an e2e test even if all assertions pass", async ({ page, faults }) => {
  test.fail();
  await page.goto("/");
  await page.evaluate(() => console.error("planted"));
  await expect.poll(() => faults.length).toBeGreaterThan(0);
});

function addInlineScript(): void {
  const script = document.createElement("script");
  script.append("document.title = 'breached'");
  document.head.append(script);
}
