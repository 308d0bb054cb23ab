import { createServer } from "node:http";
import { extname } from "node:path";
import { chooseEncoding, compressCached } from "./compression.mjs";
import { securityHeadersFor } from "./security-headers.mjs";

/** @type {Readonly<Record<string, string>>} */
const contentTypes = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".jpg": "image/jpeg",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".map": "application/json; charset=utf-8",
  ".md": "text/markdown; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".webp": "image/webp",
  ".woff2": "font/woff2",
};

/** Exceeds the idle timeouts of nginx and Caddy, so the server never closes a connection that a proxy is reusing. */
const KEEP_ALIVE_MS = 130_000;

/** Matches a page's URL followed by "%23". The page has one slash, so a redirect to it can't leave this origin. */
const encodedFragment = /^(\/(?:\w+\.html)?(?:\?[^#]*?)?)%(?:25)*23(.+)$/;

/** @typedef {import("./served-files.mjs").ServedFile} ServedFile */

/** @type {import("node:http").RequestListener} */
const rejectFileRequest = (_, response) => sendError(response, 403, "Start the server with --watch.");

/**
 * Creates an HTTP server for the built application. Unknown paths fall back to index.html for client-side routing, but
 * unknown paths with a file extension return 404.
 *
 * @param {ReadonlyMap<string, ServedFile>} files
 * @param {import("./rooms/relay.mjs").Relay | null} [relay] Handles `/rooms` requests.
 * @param {import("node:http").RequestListener} [fileEndpoint] Handles `/watched-file` requests.
 */
export function createStaticServer(files, relay = null, fileEndpoint = rejectFileRequest) {
  return createServer({ keepAliveTimeout: KEEP_ALIVE_MS }, (request, response) => {
    const path = parseSafePath(request.url ?? "/");
    if (path !== null && /^\/rooms(?:\/|$)/.test(path)) {
      response.setHeader("X-Content-Type-Options", "nosniff");
      if (relay !== null) return relay.handle(request, response, path);
      return sendError(response, 404, "The relay isn't enabled. Start the server with --rooms.");
    }
    for (const [name, value] of Object.entries(securityHeadersFor(path ?? ""))) response.setHeader(name, value);
    if (path === "/watched-file") return fileEndpoint(request, response);
    if (request.method !== "GET" && request.method !== "HEAD") {
      response.setHeader("Allow", "GET, HEAD");
      return sendError(response, 405, "Only GET and HEAD requests are supported.");
    }
    // Some mail filters encode the "#" of a share link, which turns the fragment into a path.
    const [, page, fragment] = encodedFragment.exec(request.url ?? "") ?? [];
    if (page !== undefined) return void response.writeHead(302, { Location: `${page}#${fragment}` }).end();
    if (path === null) return sendError(response, 400, "Invalid request path.");
    const name = path.endsWith("/") ? `${path}index.html` : path;
    const served = files.has(name) ? name : extname(path) === "" ? "/index.html" : "";
    const file = files.get(served);
    if (file === undefined) return sendError(response, 404, "File not found.");
    // Redirect unknown nested paths to the root. Asset URLs are relative, so index.html wouldn't load under such a
    // path.
    if (served !== name && path.lastIndexOf("/") > 0) return void response.writeHead(302, { Location: "/" }).end();
    send(request, response, file, served).catch((/** @type {unknown} */ error) => response.destroy(asError(error)));
  });
}

/**
 * @param {string} url The raw request URL, before any normalization removes `..` segments.
 * @returns {string | null} Null if the path could escape the served folder.
 */
function parseSafePath(url) {
  try {
    const path = decodeURIComponent(url.split(/[?#]/, 1)[0] ?? "/");
    const isSafe = path.startsWith("/") && !/[\0\\]/.test(path) && !path.split("/").includes("..");
    return isSafe ? path : null;
  } catch {
    return null;
  }
}

/**
 * Sends a file. Files under /assets/ have content hashes in their names and are immutable. Clients must revalidate all
 * other files.
 *
 * @param {import("node:http").IncomingMessage} request
 * @param {import("node:http").ServerResponse} response
 * @param {ServedFile} file
 * @param {string} path
 */
async function send(request, response, { body: rawBody, tag: hash }, path) {
  const type = contentTypes[extname(path)] ?? "application/octet-stream";
  const encoding = chooseEncoding(request.headers["accept-encoding"], type, rawBody);
  // Each encoding produces different bytes, so it needs a distinct ETag.
  const tag = encoding === null ? `"${hash}"` : `"${hash}-${encoding}"`;
  const isImmutable = path.startsWith("/assets/");
  response.setHeader("Cache-Control", isImmutable ? "public, max-age=31536000, immutable" : "no-cache");
  response.setHeader("ETag", tag);
  response.setHeader("Vary", "Accept-Encoding");
  // RFC 9110 requires weak comparison. Proxies that compress responses mark their ETags as weak.
  const cachedTags = request.headers["if-none-match"]?.split(",").map((each) => each.trim().replace(/^W\//, ""));
  if (cachedTags?.some((each) => each === tag || each === "*")) {
    response.writeHead(304).end();
    return;
  }
  const body = encoding === null ? rawBody : await compressCached(rawBody, encoding);
  if (encoding !== null) response.setHeader("Content-Encoding", encoding);
  response.setHeader("Content-Type", type);
  response.setHeader("Content-Length", body.length);
  response.writeHead(200);
  response.end(request.method === "HEAD" ? undefined : body);
}

/** @param {unknown} error */
function asError(error) {
  return error instanceof Error ? error : new Error(String(error));
}

/**
 * @param {import("node:http").ServerResponse} response
 * @param {number} status
 * @param {string} message
 */
function sendError(response, status, message) {
  response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8" }).end(`${message}\n`);
}

/**
 * Listens on both loopback addresses, because `localhost` can resolve to either and another program might use the port
 * on one of them.
 *
 * @param {() => import("node:http").Server} create
 * @param {number} port
 * @returns {Promise<(() => void) | null>} A function that closes the servers, or null if the port is in use.
 */
export async function listenOnLoopback(create, port) {
  const first = await listen(create(), port, "127.0.0.1");
  if (first === "taken" || first === "absent") return null;
  const second = await listen(create(), port, "::1");
  if (second === "taken") {
    first.close();
    return null;
  }
  return () => {
    for (const server of second === "absent" ? [first] : [first, second]) {
      server.close();
      server.closeAllConnections();
    }
  };
}

/**
 * @param {import("node:http").Server} server
 * @param {number} port
 * @param {string} host
 * @returns {Promise<import("node:http").Server | "taken" | "absent">} "absent" if the host address isn't available.
 */
function listen(server, port, host) {
  return new Promise((resolve, reject) => {
    server.once("error", (error) => {
      const code = "code" in error ? error.code : "";
      if (code === "EADDRINUSE" || code === "EACCES") resolve("taken");
      else if (code === "EADDRNOTAVAIL" || code === "EAFNOSUPPORT") resolve("absent");
      else reject(error);
    });
    server.listen(port, host, () => resolve(server));
  });
}
