import { mkdirSync, statSync } from "node:fs";
import Module from "node:module";
import { homedir } from "node:os";
import { isAbsolute, join } from "node:path";

/**
 * Lets Node.js reuse the compiled code of the modules that load from now on. Set V8's flags first: V8
 * rejects code that was compiled under other flags, and Node.js picks a subfolder for the flags at this call.
 */
export function enableCompileCache(): void {
  if (process.env["NODE_DISABLE_COMPILE_CACHE"] !== undefined) return;
  const folder = createCacheFolder(process.env);
  if (folder !== null) Module.enableCompileCache(folder);
}

/**
 * Returns null unless the folder is private, because Node.js runs the code in it. Node's default folder is in the
 * temporary directory, which all users share.
 */
export function createCacheFolder(env: NodeJS.ProcessEnv): string | null {
  try {
    const parent = env["XDG_CACHE_HOME"] || env["LOCALAPPDATA"] || join(homedir(), ".cache");
    if (!isAbsolute(parent)) return null;
    const folder = join(parent, "plimsoll");
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // Windows has no modes, and a user's profile is private there.
    if (process.getuid === undefined) return folder;
    const { uid, mode } = statSync(folder);
    return uid === process.getuid() && (mode & 0o077) === 0 ? folder : null;
  } catch {
    // A user without a writable home folder runs without the cache.
    return null;
  }
}
