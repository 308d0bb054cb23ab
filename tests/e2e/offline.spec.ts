import { createServer } from "node:http";
import { findFreePort } from "../support/free-port.mjs";
import { part } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("served below a path elsewhere, the editor offers a new version and opens without its server", async ({
  page,
  baseURL,
}) => {
  // The whole editor is fetched twice.
  test.slow();
  let version = "first";
  const server = createServer((request, answer) => {
    void fetch(`${baseURL}${request.url?.slice("/tools/".length)}`).then(async (file) => {
      const body = Buffer.from(await file.arrayBuffer());
      answer.writeHead(file.status, { "Content-Type": file.headers.get("Content-Type") ?? "" });
      const isMarked = /\/(?:service-worker\.js)?$/.test(request.url ?? "");
      answer.end(
        isMarked
          ? body.toString().replace('"fingerprint":"', `$&${version}`).replace("<body", `$& data-version="${version}"`)
          : body,
      );
    });
  });
  const port = await findFreePort();
  server.listen(port, "127.0.0.1");
  try {
    // Browsers take this name for a secure place on this machine, and the editor takes it for a team's.
    await page.goto(`http://team.localhost:${port}/tools/`);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready));
    version = "second";
    await page.reload();
    await expect(page.getByText("A new version of Plimsoll is ready.")).toBeVisible({ timeout: 45_000 });
    await expect(page.locator("body")).toHaveAttribute("data-version", "first");
    await page.getByRole("button", { name: "Load it" }).click();
    await expect(page.locator("body")).toHaveAttribute("data-version", "second");
  } finally {
    server.close().closeAllConnections();
  }
  await page.reload();
  await page.getByRole("button", { name: /^Primary with read replicas/ }).click();
  await expect(part(page, "Read balancer")).toHaveAccessibleName(/p99/);
});
