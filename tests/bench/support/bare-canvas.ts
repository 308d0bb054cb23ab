import { join } from "node:path";
import { build } from "vite";
import { readServedFiles } from "#src/server/served-files.mjs";
import { createStaticServer, listenOnLoopback } from "#src/server/static-server.mjs";
import { root } from "../../../scripts/lib/processes.mjs";
import { findFreePort } from "../../support/free-port.mjs";

const folder = join(root, "node_modules", ".cache", "plimsoll", "bare-canvas");

/** Builds the `bare-canvas` page, which contains only React Flow, and serves it with the app's static server. */
export async function serveBareCanvas() {
  await build({
    root: join(root, "tests", "bench", "bare-canvas"),
    configFile: false,
    logLevel: "error",
    build: { outDir: folder, emptyOutDir: true },
  });
  return serveBuilt(folder);
}

export async function serveBuilt(buildFolder: string): Promise<{ readonly url: string; readonly close: () => void }> {
  const files = readServedFiles(buildFolder);
  const port = await findFreePort();
  const close = await listenOnLoopback(() => createStaticServer(files), port);
  if (close === null) throw new Error(`Port ${port} is in use`);
  return { url: `http://localhost:${port}/`, close };
}
