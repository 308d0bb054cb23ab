import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { chromium, expect } from "@playwright/test";
import { provideBrowser } from "../support/browser.mjs";
import { findFreePort } from "../support/free-port.mjs";
import { connectInput, startDesktop, startProgram } from "./desktop.ts";
import { type Defer, type Driver, type PageDriver, viewport } from "./driver.ts";
import { connectMarionette } from "./marionette.ts";

export function launchBrowser(name: string, defer: Defer): Promise<Driver> {
  const launch = { chromium: launchChromium, firefox: launchFirefox, webkit: launchWebKit }[name];
  if (launch === undefined) throw new Error(`Unknown browser "${name}".`);
  return launch(defer);
}

/** Starts a server on 127.0.0.1, and returns its port. */
export async function listen(server: Server, defer: Defer): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  defer(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** The pinned Chromium has no window, so its input comes through the DevTools protocol. */
async function launchChromium(defer: Defer): Promise<Driver> {
  const browser = await chromium.launch({ executablePath: await provideBrowser() });
  defer(() => browser.close());
  const page = await browser.newPage({ viewport });
  return {
    goto: (url) => page.goto(url),
    reload: () => page.reload(),
    run: (script, ...args) => page.evaluate(`(${script})(...${JSON.stringify(args)})`),
    move: ({ x, y }) => page.mouse.move(x, y),
    down: () => page.mouse.down(),
    up: () => page.mouse.up(),
    press: (keys) => page.keyboard.press(keys),
    type: (text) => page.keyboard.type(text),
    screenshot: (path) => page.screenshot({ path }),
  };
}

/** Playwright needs its own builds of Firefox and WebKit, so the system's browsers get WebDriver commands directly. */
async function launchFirefox(defer: Defer): Promise<Driver> {
  const env = await startDesktop(defer);
  // Firefox contacts Mozilla's services at startup. This proxy rejects those requests, and localhost bypasses it.
  const proxyPort = await listen(
    createServer((request) => request.destroy()),
    defer,
  );
  const preferences = {
    "marionette.port": 0,
    "network.connectivity-service.enabled": false,
    "browser.download.alwaysOpenPanel": false,
    "network.proxy.type": 1,
    "network.proxy.allow_bypass": false,
    "network.proxy.failover_direct": false,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": proxyPort,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": proxyPort,
  };
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});`);
  writeFileSync(join(env.HOME, "user.js"), lines.join("\n"));
  startProgram(["firefox-esr", "--marionette", "--new-instance", "--profile", env.HOME], env, defer);
  const portFile = join(env.HOME, "MarionetteActivePort");
  const readPort = () => (existsSync(portFile) ? Number(readFileSync(portFile, "utf8")) : 0);
  await expect.poll(readPort, { message: "Firefox starts", timeout: 120_000 }).toBeGreaterThan(0);
  const send = await connectMarionette(readPort(), defer);
  await send("WebDriver:NewSession");
  const page: PageDriver = {
    goto: (url) => send("WebDriver:Navigate", { url }),
    reload: () => send("WebDriver:Refresh"),
    run: (script, ...args) => send("WebDriver:ExecuteScript", { script: `return (${script})(...arguments)`, args }),
  };
  return { ...page, ...(await connectInput(page, "firefox", env)) };
}

async function launchWebKit(defer: Defer): Promise<Driver> {
  const env = { ...(await startDesktop(defer)), WEBKIT_DISABLE_COMPOSITING_MODE: "1" };
  const port = await findFreePort();
  startProgram(["WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`], env, defer);
  async function send<Value>(method: string, path: string, body?: object): Promise<Value> {
    const request = { method, body: body ? JSON.stringify(body) : null, signal: AbortSignal.timeout(90_000) };
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, request);
    if (!response.ok) throw new Error(`WebDriver ${method} /${path} failed: ${await response.text()}`);
    return ((await response.json()) as { readonly value: Value }).value;
  }
  await expect(() => send("GET", "status")).toPass({ timeout: 60_000 });
  const { sessionId } = await send<{ readonly sessionId: string }>("POST", "session", { capabilities: {} });
  const session = `session/${sessionId}`;
  defer(() => send("DELETE", session));
  const page: PageDriver = {
    goto: (url) => send("POST", `${session}/url`, { url }),
    reload: () => send("POST", `${session}/refresh`, {}),
    run: (script, ...args) =>
      send("POST", `${session}/execute/sync`, { script: `return (${script})(...arguments)`, args }),
  };
  return { ...page, ...(await connectInput(page, "MiniBrowser", env)) };
}
