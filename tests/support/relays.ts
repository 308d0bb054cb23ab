import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hasRedis } from "../../scripts/lib/has-redis.mjs";
import { root } from "../../scripts/lib/processes.mjs";
import { findFreePort } from "./free-port.mjs";

interface RunningProcess {
  readonly pid: number;
  /** Returns the process's stdout and stderr so far. */
  log(): string;
  /** Sends SIGKILL to simulate a machine failure. */
  kill(): Promise<void>;
}

async function waitUntilReady(child: ChildProcess, readyPattern: RegExp, folder: string): Promise<RunningProcess> {
  let log = "";
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  const ended = once(child, "close").finally(() => {
    process.off("exit", kill);
    rmSync(folder, { recursive: true, force: true });
  });
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream?.on("data", (text) => {
        log += text;
        if (readyPattern.test(log)) resolve();
      });
    ended.then(() => reject(new Error(`The process exited before it was ready: ${log}`)), reject);
  });
  return {
    pid: child.pid ?? 0,
    log: () => log,
    async kill() {
      kill();
      await ended;
    },
  };
}

interface RelayOptions {
  readonly redis?: string;
  readonly port?: number;
  /** Folder with the built app. By default, the relay serves an empty page. */
  readonly folder?: string;
  readonly flags?: readonly string[];
  readonly nodeFlags?: readonly string[];
  readonly checkout?: string;
}

/** Runs `npm start -- --rooms` as a local child process. */
export async function startRelay({
  redis = "",
  port,
  folder,
  flags = ["--rooms"],
  nodeFlags = [],
  checkout = root,
}: RelayOptions = {}) {
  const empty = mkdtempSync(join(tmpdir(), "plimsoll-relay-"));
  writeFileSync(join(empty, "index.html"), "<!doctype html>");
  const at = port ?? (await findFreePort());
  const serverArgs = ["--strict-port", "--port", String(at), "--skip-build", "--folder", folder ?? empty];
  const child = spawn(process.execPath, [...nodeFlags, "scripts/start.mjs", ...serverArgs, ...flags], {
    cwd: checkout,
    env: { ...process.env, PLIMSOLL_REDIS: redis },
  });
  const lastLine = flags.includes("--rooms") ? /Rooms are open.*\n/ : /is open at/;
  return { ...(await waitUntilReady(child, lastLine, empty)), port: at, baseUrl: `http://127.0.0.1:${at}/` };
}

/** Starts a local Redis server with persistence disabled. Returns null if Redis isn't installed. */
export async function startRedis(port?: number, flags: readonly string[] = []) {
  if (!hasRedis()) return null;
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-redis-"));
  const at = port ?? (await findFreePort());
  const args = ["--bind", "127.0.0.1", "--port", String(at), "--save", "", "--dir", folder, ...flags];
  const child = spawn("redis-server", args);
  const redis = await waitUntilReady(child, /Ready to accept/, folder);
  return { ...redis, port: at, url: `redis://127.0.0.1:${at}`, stop: redis.kill };
}
