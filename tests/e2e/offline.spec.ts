import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, resolve } from "node:path";
import { root } from "../../scripts/lib/processes.mjs";
import { readPdf } from "../slow/read-pdf.ts";
import { findFreePort } from "../support/free-port.mjs";
import { componentNode } from "./support/editor.ts";
import { pressButton } from "./support/interview.ts";
import { collectPageErrors, expect, test } from "./support/test.ts";

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
};

// The test violates the policy on purpose. The settings file isn't cached, because a host can edit it after the build.
test.use({ expectedFaults: /require-trusted-types-for|This document requires|ERR_.*plimsoll-settings\.json/ });

test("the editor shares, updates, and works offline under a subpath of a plain static server", async ({
  page,
  browser,
  faults,
}, { config }) => {
  // This test downloads the whole editor twice.
  test.slow();
  let version = "first";
  const missing: string[] = [];
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? "", "http://localhost").pathname.replace(/\/$/, "/index.html");
    const file = resolve(root, config.metadata["folder"], path.replace(/^\/tools\/+/, ""));
    const body = path.startsWith("/tools/") ? await readFile(file).catch(() => null) : null;
    if (body === null) {
      missing.push(path);
      return void response.writeHead(404).end();
    }
    response.writeHead(200, { "Content-Type": contentTypes[extname(path)] ?? "application/octet-stream" });
    response.end(
      /\/(?:service-worker\.js|index\.html)$/.test(path)
        ? body.toString().replace('"fingerprint":"', `$&${version}`).replace("<body", `$& data-version="${version}"`)
        : body,
    );
  });
  const port = await findFreePort();
  server.listen(port, "127.0.0.1");
  // Browsers treat *.localhost as a secure local origin, and the editor enables offline use there.
  const url = `http://team.localhost:${port}/tools/`;
  await page.addInitScript(() =>
    Object.assign(window, { print: () => document.body.setAttribute("data-printed", "") }),
  );
  try {
    await page.goto(url);
    await page.evaluate(async () => void (await navigator.serviceWorker.ready));

    await test.step("an update waits for the user, and leaves the caches of other sites alone", async () => {
      const foreign = ["wiki", `plimsoll ${url}beta/ 1`, `plimsoll ${url}beta/ 2`];
      await page.evaluate(
        async (names) => {
          for (const name of names) await (await caches.open(name)).put("assets/old.js", new Response(name));
        },
        [...foreign, `plimsoll ${url} old`],
      );
      version = "second";
      await page.reload();
      await expect(page.getByText("A new version of Plimsoll is ready.")).toBeVisible({ timeout: 45_000 });
      await expect(page.locator("body")).toHaveAttribute("data-version", "first");
      await page.getByRole("button", { name: "Reload" }).click();
      await expect(page.locator("body")).toHaveAttribute("data-version", "second");
      expect(await page.evaluate(() => caches.keys())).toEqual(expect.arrayContaining(foreign));
      expect(await page.evaluate(async () => (await fetch("assets/old.js")).text())).toBe(`plimsoll ${url} old`);
    });

    await test.step("templates, logos, and analysis load offline", async () => {
      server.close().closeAllConnections();
      await page.reload();
      await page.getByRole("button", { name: /^Primary with read replicas/ }).click();
      await componentNode(page, "Read balancer").dblclick();
      await page.getByRole("textbox", { name: "Name of Read balancer" }).fill("HAProxy");
      await page.keyboard.press("Enter");
      await page.reload();
      await expect(componentNode(page, "HAProxy")).toHaveAccessibleName(/per second/);
      await expect(componentNode(page, "HAProxy").locator("image")).toBeVisible();
    });

    await pressButton(page, "Share");
    await page.getByRole("tab", { name: /^Link/ }).click();
    const link = await page.getByLabel("Share link").inputValue();
    expect(link).toContain(`${url}#/shared/`);

    await test.step("the PDF report and the manual load offline", async () => {
      await page.getByRole("tab", { name: /^Report/ }).click();
      await pressButton(page, "Print or save as PDF");
      await expect(page.locator("body")).toHaveAttribute("data-printed", { timeout: 60_000 });
      expect((await readPdf(await page.pdf({ pageRanges: "1" }))).pages[0]).toContain("HAProxy");
      await page.goto(`${url}index.html#/manual/self-hosting`);
      await expect(page.getByRole("heading", { name: "Host the editor" })).toBeVisible();
    });

    await test.step("the licenses load offline, whatever content type the host gave them", async () => {
      await pressButton(page, "All designs");
      await page.getByRole("button", { name: "Menu", exact: true }).click();
      await page.getByRole("menuitem", { name: "Licenses" }).click();
      for (const name of [/^dexie /, /^elkjs /, /^@fontsource-variable\/inter /, /^@likec4\/icons /])
        await expect(page.getByRole("heading", { name })).toBeVisible();
      await expect(page.getByRole("link", { name: "https://github.com/kieler/elkjs" })).toBeVisible();
    });

    await test.step("a share link opens in a new browser, where the policy applies without headers", async () => {
      server.listen(port, "127.0.0.1");
      const other = await browser.newContext();
      await collectPageErrors(other, faults);
      const reader = await other.newPage();
      // At 127.0.0.1, the editor also checks whether the server is Plimsoll's.
      await reader.goto(link.replace("team.localhost", "127.0.0.1"));
      await expect(componentNode(reader, "HAProxy")).toHaveAccessibleName(/per second/);
      expect(new URL(reader.url()).hostname).toBe("127.0.0.1");
      expect(faults.join()).not.toContain("content policy");
      await expect(reader.evaluate(() => document.body.insertAdjacentHTML("beforeend", "<p>"))).rejects.toThrow(
        "TrustedHTML",
      );
      await other.close();
    });
    expect(missing).toEqual([]);
  } finally {
    server.close().closeAllConnections();
  }
});
