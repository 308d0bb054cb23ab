import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import Module from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";
import { createCacheFolder } from "./enable-compile-cache.ts";

let parent: string;
let folder: string;
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "plimsoll-cache-"));
  folder = join(parent, "plimsoll");
});
afterEach(() => rmSync(parent, { recursive: true }));

it("creates a folder that only the user can access", () => {
  expect(createCacheFolder({ XDG_CACHE_HOME: parent })).toBe(folder);
  expect(statSync(folder).mode & 0o777).toBe(0o700);
});

it("rejects a folder that others can write to", () => {
  mkdirSync(folder);
  chmodSync(folder, 0o770);
  expect(createCacheFolder({ XDG_CACHE_HOME: parent })).toBeNull();
});

it("has no folder if it can't be created or depends on the working directory", () => {
  writeFileSync(folder, "");
  expect(createCacheFolder({ XDG_CACHE_HOME: parent })).toBeNull();
  expect(createCacheFolder({ XDG_CACHE_HOME: "cache" })).toBeNull();
});

it("reuses the cache after a command with other V8 flags, if Node.js has a cache", () => {
  writeFileSync(join(parent, "api.line.txt"), "users reads 10/s -> api x2");
  const env = { XDG_CACHE_HOME: parent, NODE_DEBUG_NATIVE: "COMPILE_CACHE" };
  const analyze = (...flags: string[]) => runCli(["analyze", "api.line.txt", ...flags], { cwd: parent, env });
  const hasCache = "enableCompileCache" in Module;
  expect(analyze().status).toBe(0);
  expect(existsSync(folder)).toBe(hasCache);
  if (!hasCache) return;
  analyze("--json");
  const { stderr } = analyze();
  expect(stderr).toMatch(/analyze-command\S* was accepted/);
  expect(stderr).not.toMatch(/was rejected|was not initialized/);
});
