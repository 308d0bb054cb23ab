import { setTimeout as sleep } from "node:timers/promises";
import { readServedFiles, servesSameBuild } from "./served-files.mjs";
import { createStaticServer, listenOnLoopback } from "./static-server.mjs";

const PORTS_TO_TRY = 50;
/** The interval between attempts to bind a port that another Plimsoll server is using. */
const RETRY_INTERVAL_MS = 500;

/**
 * @typedef {{ port: number, isStrict?: boolean, fragment?: string, fileEndpoint?: import("node:http").RequestListener, log: (message: string) => void }} Options
 * `fragment` is appended to the printed URL.
 */

/**
 * Serves the built editor until the process receives a signal. Browser storage is per origin, so if the same build is
 * using the port, this function waits for it. If another program is using the port, it picks a new one and warns.
 *
 * @param {string} folder
 * @param {Options & { rooms?: boolean | undefined, origin?: string | undefined }} options
 * `origin` is the relay's public URL behind a proxy.
 * @returns {Promise<string | null>} An error message, or null on success.
 */
export async function serve(folder, { rooms = false, origin, ...options }) {
  if (!rooms) return origin === undefined ? serveWith(null, folder, options) : "--origin works only with --rooms.";
  const redis = process.env.PLIMSOLL_REDIS;
  const { createRelay } = await import("./rooms/relay.mjs");
  const relay = await createRelay({ origin, redis, log: options.log });
  if (typeof relay === "string") return relay;
  // A proxy forwards to a fixed port, so don't fall back to another one.
  const error = await serveWith(relay, folder, origin === undefined ? options : { ...options, isStrict: true });
  if (error !== null) relay.end();
  else
    options.log(
      `Rooms are open for collaboration ${origin === undefined ? "on localhost" : `at ${origin}`}${redis ? ", shared through Redis" : ""}.`,
    );
  return error;
}

/**
 * @param {import("./rooms/relay.mjs").Relay | null} relay
 * @param {string} folder
 * @param {Options} options
 */
async function serveWith(relay, folder, { port: preferredPort, isStrict = false, fragment = "", fileEndpoint, log }) {
  const files = readServedFiles(folder);
  const serveAt = (/** @type {number} */ port) =>
    listenOnLoopback(() => createStaticServer(files, relay, fileEndpoint), port);
  const urlFor = (/** @type {number} */ port) => `http://localhost:${port}/`;
  const lastPort = isStrict ? preferredPort : Math.min(65535, preferredPort + PORTS_TO_TRY);
  let port = preferredPort;
  let close = await serveAt(port);
  // The other process can't serve this one's watched file.
  if (close === null && !isStrict && !fileEndpoint && (await servesSameBuild(port, files))) {
    log(`Plimsoll is already open at ${urlFor(port)}${fragment} in another process. Waiting for that process to exit.`);
    while (close === null) {
      await sleep(RETRY_INTERVAL_MS);
      close = await serveAt(port);
    }
  }
  while (close === null && port < lastPort) {
    port += 1;
    close = await serveAt(port);
  }
  if (close === null) return `Ports ${preferredPort} to ${lastPort} are all in use.`;
  if (port !== preferredPort) {
    log(
      `Port ${preferredPort} is in use. Browsers store designs per origin, so designs saved at ${urlFor(preferredPort)} are unavailable until that port is free.`,
    );
  }
  for (const signal of ["SIGINT", "SIGTERM"]) {
    process.once(signal, () => {
      close();
      process.exit(0);
    });
  }
  log(`Plimsoll is open at ${urlFor(port)}${fragment}`);
  return null;
}
