import type { Browser } from "@playwright/test";
import { findFreePort } from "../support/free-port.mjs";
import { startRelay } from "../support/relays.ts";
import { startTlsProxy } from "../support/tls-proxy.ts";
import { componentNode } from "./support/editor.ts";
import { button, chooseQuestion, currentPhase, goToPhase, pressButton, quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

const hostname = "tunnel.test";
const warning = "Links from here work only on this machine";

test.use({
  launchOptions: {
    executablePath: process.env["PLIMSOLL_CHROMIUM"] ?? "",
    args: [`--host-resolver-rules=MAP ${hostname} 127.0.0.1`, "--ignore-certificate-errors"],
  },
});

async function inviteThroughTunnel(browser: Browser, baseURL: string | undefined, rewritesHost: boolean) {
  test.slow();
  const port = await findFreePort();
  const origin = `https://${hostname}:${port}`;
  const folder =
    process.env["PLIMSOLL_E2E_FOLDER"] ?? `node_modules/.cache/plimsoll/e2e-${new URL(baseURL ?? "").port}`;
  const relay = await startRelay({ folder, flags: ["--rooms", "--origin", origin] });
  const proxy = await startTlsProxy({ hostname, port, targetPort: relay.port, rewritesHost });
  const host = await browser.newPage({ baseURL: `http://localhost:${relay.port}/` });
  const friend = await browser.newPage({ serviceWorkers: "block" });
  try {
    await chooseQuestion(host);
    await pressButton(host, "Interview someone");
    await expect(host.getByLabel("Candidate link")).toHaveValue(new RegExp(`^${origin}/#/practise/`));
    await expect(host.getByText(warning)).toHaveCount(0);
    await expect(button(host, "Start and invite by link")).toBeEnabled();
    await pressButton(host, "Start and invite by link");
    await expect(button(host, "Close room")).toBeVisible();
    await expect(host.getByLabel("Candidate link")).toHaveValue(new RegExp(`^${origin}/#/`));
    await friend.goto(await host.getByLabel("Candidate link").inputValue());
    await host.keyboard.press("Escape");
    await pressButton(friend, "Join");
    await expect(currentPhase(friend)).toBeVisible({ timeout: 30_000 });
    await goToPhase(host, "Design");
    await expect(currentPhase(friend)).toContainText("Design", { timeout: 30_000 });
    await quickAdd(friend, "edge lb -> orders api");
    await expect(componentNode(host, "Orders API")).toBeVisible({ timeout: 30_000 });
  } finally {
    await Promise.all([host.close(), friend.close()]);
    proxy.close();
    await relay.kill();
  }
}

test("a friend joins through a TLS tunnel that keeps the Host header", async ({ browser, baseURL }) => {
  await inviteThroughTunnel(browser, baseURL, false);
});

test("a friend joins through a TLS tunnel that rewrites the Host header", async ({ browser, baseURL }) => {
  await inviteThroughTunnel(browser, baseURL, true);
});
