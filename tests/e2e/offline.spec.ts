import { createServer } from "node:http";
import { findFreePort } from "../support/free-port.mjs";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the editor offers updates and works offline if it's served from a subpath on another origin", async ({
  page,
  baseURL,
}) => {
  // This test downloads the whole editor twice.
  test.slow();
  let version = "first";
  const server = createServer((request, response) => {
    void fetch(`${baseURL}${request.url?.slice("/tools/".length)}`).then(async (file) => {
      const body = Buffer.from(await file.arrayBuffer());
      response.writeHead(file.status, { "Content-Type": file.headers.get("Content-Type") ?? "" });
      const isVersioned = /\/(?:service-worker\.js)?$/.test(request.url ?? "");
      response.end(
        isVersioned
          ? body.toString().replace('"fingerprint":"', `$&${version}`).replace("<body", `$& data-version="${version}"`)
          : body,
      );
    });
  });
  const port = await findFreePort();
  server.listen(port, "127.0.0.1");
  try {
    // Browsers treat *.localhost as a secure local origin, while the editor treats it as a team deployment.
    await page.goto(`http://team.localhost:${port}/tools/`);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready));
    version = "second";
    await page.reload();
    await expect(page.getByText("A new version of Plimsoll is ready.")).toBeVisible({ timeout: 45_000 });
    await expect(page.locator("body")).toHaveAttribute("data-version", "first");
    await page.getByRole("button", { name: "Reload" }).click();
    await expect(page.locator("body")).toHaveAttribute("data-version", "second");
  } finally {
    server.close().closeAllConnections();
  }
  await page.reload();
  await page.getByRole("button", { name: /^Primary with read replicas/ }).click();
  await expect(componentNode(page, "Read balancer")).toHaveAccessibleName(/per second/);
});
