import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "@playwright/test";
import { type Defer, type InputDriver, type PageDriver, viewport } from "./driver.ts";

type Environment = NodeJS.ProcessEnv & { readonly HOME: string };

/** Starts a virtual X display with an empty home folder, and returns the environment for programs that use it. */
export async function startDesktop(defer: Defer): Promise<Environment> {
  const home = mkdtempSync(join(tmpdir(), "plimsoll-desktop-"));
  defer(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));
  const env = {
    PATH: process.env["PATH"] ?? "",
    HOME: home,
    LANG: "C.UTF-8",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    DBUS_SYSTEM_BUS_ADDRESS: "disabled:",
  };
  // The extra height is for the browser's toolbars. `-r` turns off key repeat, which a slow machine would trigger.
  const screen = `${viewport.width}x${viewport.height + 120}x24`;
  const server = startProgram(
    ["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-r", "-screen", "0", screen],
    env,
    defer,
  );
  const [display] = await once(server.stdout, "data", { signal: AbortSignal.timeout(60_000) });
  return { ...env, DISPLAY: `:${String(display).trim()}` };
}

export function startProgram(
  [program, ...args]: readonly [string, ...string[]],
  env: Environment,
  defer: Defer,
): ChildProcessWithoutNullStreams {
  const child = spawn(program, args, { env });
  child.stdout.resume();
  child.stderr.resume();
  const exited = once(child, "exit");
  process.once("exit", () => child.kill());
  defer(() => child.kill() && exited);
  return child;
}

const xKeyNames: Readonly<Record<string, string>> = { Enter: "Return", "/": "slash" };

/** Sizes and focuses the browser's window, because there's no window manager, and returns the X server's input devices. */
export async function connectInput(page: PageDriver, windowClass: string, env: Environment): Promise<InputDriver> {
  const run = (program: string, ...args: readonly (string | number)[]) =>
    promisify(execFile)(program, args.map(String), { env, timeout: 60_000 });
  const onWindow = (...args: readonly (string | number)[]) =>
    run("xdotool", "search", "--sync", "--onlyvisible", "--class", windowClass, ...args);
  const readSize = () => page.run(() => ({ width: innerWidth, height: innerHeight }));
  await onWindow("windowmove", 0, 0, "windowsize", viewport.width, viewport.height, "windowfocus");
  await expect.poll(readSize).toMatchObject({ width: viewport.width });
  const toolbarHeight = viewport.height - (await readSize()).height;
  await onWindow("windowsize", viewport.width, viewport.height + toolbarHeight);
  await expect.poll(readSize).toEqual(viewport);
  return {
    move: ({ x, y }) => run("xdotool", "mousemove", x, y + toolbarHeight),
    down: () => run("xdotool", "mousedown", 1),
    up: () => run("xdotool", "mouseup", 1),
    press: (keys) => run("xdotool", "key", xKeyNames[keys] ?? keys),
    type: (text) => run("xdotool", "type", "--", text),
    // This also captures the browser's own prompts, and WebKit's screenshot command can hang.
    screenshot: (path) => run("scrot", "--overwrite", path),
  };
}
