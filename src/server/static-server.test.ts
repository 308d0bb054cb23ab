import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { type IncomingHttpHeaders, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { findFreePort } from "../../tests/support/free-port.mjs";
import { metaPolicy } from "./security-headers.mjs";
import { readServedFiles } from "./served-files.mjs";
import { createStaticServer, listenOnLoopback } from "./static-server.mjs";

interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

const largeScript = `export const words = ${JSON.stringify("balancer ".repeat(400))};`;
let folder = "";
let port = 0;
let files: ReturnType<typeof readServedFiles> = new Map();
let close = () => {};

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "plimsoll-served-"));
  mkdirSync(join(folder, "dist", "assets"), { recursive: true });
  writeFileSync(join(folder, "dist", "index.html"), "<title>The application</title>");
  writeFileSync(join(folder, "dist", "assets", "main-1a2b.js"), "export {};");
  writeFileSync(join(folder, "dist", "assets", "large-3c4d.js"), largeScript);
  writeFileSync(join(folder, "dist", "assets", "picture-5e6f.png"), largeScript);
  writeFileSync(join(folder, "secret.txt"), "secret");
  symlinkSync(join(folder, "secret.txt"), join(folder, "dist", "link.txt"));
  files = readServedFiles(join(folder, "dist"));
  port = await findFreePort();
  const listening = await listenOnLoopback(() => createStaticServer(files), port);
  expect(listening).not.toBeNull();
  close = listening ?? close;
});

afterAll(() => {
  close();
  rmSync(folder, { recursive: true, force: true });
});

/** Sends the path unchanged. `fetch` would normalize it. */
function sendRequest(
  path: string,
  options: { method?: string; headers?: Record<string, string> } = {},
): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const sent = request({ host: "127.0.0.1", port, path, ...options }, (response) => {
      let body = "";
      response.on("data", (chunk: Buffer) => {
        body += chunk.toString("utf8");
      });
      response.on("end", () => resolve({ status: response.statusCode ?? 0, headers: response.headers, body }));
    });
    sent.on("error", reject);
    sent.end();
  });
}

function fetchBytes(path: string, headers: Record<string, string>) {
  return new Promise<{ readonly status: number; readonly headers: IncomingHttpHeaders; readonly bytes: Buffer }>(
    (resolve, reject) => {
      const sent = request({ host: "127.0.0.1", port, path, headers }, (response) => {
        const chunks: Buffer[] = [];
        response.on("data", (chunk: Buffer) => chunks.push(chunk));
        response.on("end", () =>
          resolve({ status: response.statusCode ?? 0, headers: response.headers, bytes: Buffer.concat(chunks) }),
        );
      });
      sent.on("error", reject);
      sent.end();
    },
  );
}

describe("the static server", () => {
  it("allows WebAssembly only in the simulation worker", async () => {
    const policyOf = async (path: string) => (await sendRequest(path)).headers["content-security-policy"];
    expect(await policyOf("/assets/simulation.worker-x_1-Y.js")).toContain("script-src 'self' 'wasm-unsafe-eval';");
    for (const path of ["/", "/assets/other.worker-1a2b.js", "/simulation.worker-1a2b.js", "/assets/x/../main.js"]) {
      expect(await policyOf(path), path).not.toContain("wasm");
    }
  });

  it("sends the security headers with every response, including errors", async () => {
    for (const path of ["/", "/assets/main-1a2b.js", "/none.js", "/../secret.txt"]) {
      const { headers } = await sendRequest(path);
      expect(headers["content-security-policy"], path).toBe(`${metaPolicy}; frame-ancestors 'none'`);
      expect(headers["x-content-type-options"], path).toBe("nosniff");
      expect(headers["referrer-policy"], path).toBe("no-referrer");
    }
  });

  it.each([
    "/../secret.txt",
    "/..%2fsecret.txt",
    "/%2e%2e/secret.txt",
    "/assets/../../secret.txt",
    "/a%5c..",
    "/%00",
    "/%zz",
  ])("rejects %s", async (path) => {
    const { status, body } = await sendRequest(path);
    expect(status).toBe(400);
    expect(body).not.toContain("secret\n");
  });

  it("doesn't follow a symbolic link out of its directory", async () => {
    expect((await sendRequest("/link.txt")).status).toBe(404);
  });

  it("serves the app for an app route, and returns 404 for a missing file", async () => {
    expect((await sendRequest("/designs/shop")).headers["location"]).toBe("/");
    expect((await sendRequest("/shop?tab=1")).body).toBe("<title>The application</title>");
    expect((await sendRequest("/assets/gone-9z.js")).status).toBe(404);
  });

  it("reports only its name, version, and build ID", async () => {
    const { status, body } = await sendRequest("/plimsoll.json");
    expect(status).toBe(200);
    expect(JSON.parse(body)).toEqual({
      name: "plimsoll",
      version: expect.stringMatching(/^\d+\.\d+\.\d+$/),
      build: expect.stringMatching(/^[0-9a-f]{32}$/),
    });
  });

  it("keeps serving the original build if the files on disk change", async () => {
    rmSync(join(folder, "dist", "assets"), { recursive: true });
    writeFileSync(join(folder, "dist", "index.html"), "<title>Another</title>");
    expect((await sendRequest("/assets/main-1a2b.js")).body).toBe("export {};");
    expect((await sendRequest("/")).body).toBe("<title>The application</title>");
  });

  it("allows long-term caching only for hashed files", async () => {
    const page = await sendRequest("/");
    expect(page.headers["cache-control"]).toBe("no-cache");
    const asset = await sendRequest("/assets/main-1a2b.js");
    expect(asset.headers["cache-control"]).toContain("immutable");
  });

  it("compares ETags weakly, and accepts a list", async () => {
    const { etag } = (await sendRequest("/")).headers;
    const statusFor = async (tags: string) => (await sendRequest("/", { headers: { "if-none-match": tags } })).status;
    for (const tags of [`${etag}`, `W/${etag}`, `"old", W/${etag}`, "*"]) expect(await statusFor(tags), tags).toBe(304);
    expect(await statusFor('"old", W/"older"')).toBe(200);
  });

  it.each([
    ["/%23/shared/d1.a_b", "/#/shared/d1.a_b"],
    ["/%2523%252Fshared%252Fd1.a", "/#%252Fshared%252Fd1.a"],
    ["/embed.html?logos=off%23d1.a", "/embed.html?logos=off#d1.a"],
    ["//other.example/%23/shared/d1", "/"],
  ])("redirects %s to %s", async (path, location) => {
    expect((await sendRequest(path)).headers["location"]).toBe(location);
  });

  it.each([
    ["gzip, deflate, br, zstd", "br", brotliDecompressSync],
    ["gzip;q=1.0, br;q=0", "gzip", gunzipSync],
  ])("compresses large text files if the browser accepts %s", async (accepted, encoding, decompress) => {
    const headers = { "accept-encoding": accepted };
    const compressed = await fetchBytes("/assets/large-3c4d.js", headers);
    expect(compressed.headers["content-encoding"]).toBe(encoding);
    expect(compressed.headers.vary).toBe("Accept-Encoding");
    expect(compressed.bytes.length).toBe(Number(compressed.headers["content-length"]));
    expect(compressed.bytes.length).toBeLessThan(largeScript.length / 10);
    expect(decompress(compressed.bytes).toString("utf8")).toBe(largeScript);
    const again = await fetchBytes("/assets/large-3c4d.js", {
      ...headers,
      "if-none-match": compressed.headers.etag ?? "",
    });
    expect([again.status, again.bytes.length]).toEqual([304, 0]);
    const image = await fetchBytes("/assets/picture-5e6f.png", headers);
    expect([image.headers["content-encoding"], image.bytes.length]).toEqual([undefined, largeScript.length]);
  });

  it("sends uncompressed files if the client accepts no encoding", async () => {
    const plain = await fetchBytes("/assets/large-3c4d.js", {});
    expect([plain.headers["content-encoding"], plain.bytes.toString("utf8")]).toEqual([undefined, largeScript]);
  });

  it("allows only GET and HEAD", async () => {
    const head = await sendRequest("/", { method: "HEAD" });
    expect([head.status, head.body]).toEqual([200, ""]);
    expect((await sendRequest("/", { method: "POST" })).status).toBe(405);
  });

  it("returns null if the port is in use", async () => {
    expect(await listenOnLoopback(() => createStaticServer(files), port)).toBeNull();
  });
});
