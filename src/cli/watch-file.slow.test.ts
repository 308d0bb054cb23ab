import { once } from "node:events";
import * as fs from "node:fs";
import { type IncomingMessage, request } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import type { WatchedFile } from "#src/io/files/watched-file.ts";
import { maxFileBytes } from "#src/io/import/size-limits.ts";
import { createStaticServer } from "#src/server/static-server.mjs";
import { createProgram } from "./program.ts";
import { watchFile } from "./watch-file.ts";

const sketch = "web 100/s -> api\n";
const edited = "web 200/s -> api\n";
const contentOf = (file: string): string => fs.readFileSync(file, "utf8");

function createFile(name = "shop.line.txt", content = sketch): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "plimsoll-watch-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  fs.writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function watch(file = createFile()) {
  const { fragment, fileEndpoint } = await watchFile(file);
  const server = createStaticServer(new Map(), null, fileEndpoint).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const known: Record<string, string> = { authorization: fragment.replace("#/watch/", "Bearer ") };
  async function send(method: string, { headers = {}, body = edited, path = "/watched-file" } = {}) {
    const sent = request({ host: "127.0.0.1", port, method, path, headers: { ...known, ...headers } });
    const [response] = (await once(sent.end(method === "PUT" ? body : undefined), "response")) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, body: await readText(response) };
  }
  const first: WatchedFile = JSON.parse((await send("GET")).body);
  known["plimsoll-version"] = first.version;
  return { file, fragment, first, send };
}

test("gives a file the same ID and a new token on each run", async () => {
  const one = await watch();
  const two = await watch(one.file);
  expect(one.first).toMatchObject({ id: two.first.id, name: "shop.line.txt", isText: true, text: sketch });
  expect(one.fragment).not.toBe(two.fragment);
  expect((await watch()).first.id).not.toBe(one.first.id);
  expect(await one.send("GET")).toMatchObject({ status: 204, headers: { "cache-control": "no-store" } });
});

test.each([
  { authorization: "" },
  { authorization: `Bearer ${"0".repeat(32)}` },
  { origin: "https://other.example" },
  { origin: "http://localhost:1" },
  { origin: "null" },
  { host: "other.example" },
  { "sec-fetch-site": "same-site" },
])("rejects reads and writes with the header %o", async (headers) => {
  const { file, send } = await watch();
  for (const method of ["GET", "PUT"]) expect(await send(method, { headers })).toMatchObject({ status: 403, body: "" });
  expect(contentOf(file)).toBe(sketch);
});

test("writes no other file, even if a link to it replaces the watched one", async () => {
  const { file, send } = await watch();
  const other = createFile();
  expect((await send("PUT", { path: `/watched-file${other}` })).status).toBe(405);
  expect((await send("DELETE")).status).toBe(405);
  fs.rmSync(file);
  fs.symlinkSync(other, file);
  for (const method of ["GET", "PUT"]) expect((await send(method)).status).toBe(409);
  expect(contentOf(other)).toBe(sketch);
});

test("accepts only one of two writes to the same version", async () => {
  const { file, send } = await watch();
  expect((await send("PUT", { headers: { "plimsoll-version": "" } })).status).toBe(412);
  expect((await send("PUT")).status).toBe(200);
  expect((await send("PUT", { body: "late" })).status).toBe(412);
  expect(contentOf(file)).toBe(edited);
});

test("limits the size of writes and reads", async () => {
  const { file, send } = await watch();
  expect((await send("PUT", { body: "x".repeat(maxFileBytes + 1) })).status).toBe(413);
  expect(contentOf(file)).toBe(sketch);
  fs.truncateSync(file, maxFileBytes + 1);
  expect((await send("GET")).body).toContain("50 MB");
});

test("replaces a link's target atomically, and keeps its mode", async () => {
  const target = createFile();
  const link = target.replace("shop.line", "link.line");
  fs.chmodSync(target, 0o640);
  fs.symlinkSync(target, link);
  const { ino, mode } = fs.statSync(target);
  await (await watch(link)).send("PUT");
  expect([contentOf(target), fs.readlinkSync(link), fs.statSync(target).mode]).toEqual([edited, target, mode]);
  expect(fs.statSync(target).ino).not.toBe(ino);
});

test("doesn't recreate a deleted file, and waits for one that's being replaced", async () => {
  const { file, send } = await watch();
  fs.rmSync(file);
  expect(await send("PUT")).toMatchObject({ status: 409, body: expect.stringContaining("deleted") });
  expect(fs.existsSync(file)).toBe(false);
  setTimeout(() => fs.writeFileSync(file, edited), 50);
  expect(JSON.parse((await send("GET")).body).text).toBe(edited);
});

test.each([
  ["compose.yaml", "services:\n  db:\n    image: postgres\n"],
  ["main.tf", 'resource "aws_sqs_queue" "jobs" {}\n'],
  ["shop.svg", "<svg></svg>"],
  ["notes.md", `Here is the design that we talked about in the review.\n${sketch}api -> db\n`],
])("rejects %s, which can't be written back", async (name, content) => {
  await expect(watchFile(createFile(name, content))).rejects.toThrow("--watch can't save to this format");
});

test.each([undefined, "-", tmpdir()])("rejects %s, which isn't a file", async (file) => {
  await expect(watchFile(file)).rejects.toThrow("--watch needs an existing file");
});

test.each(["--rooms", "--origin=https://other.example"])("rejects %s, which is for a shared server", async (flag) => {
  const parsing = createProgram().parseAsync(["open", "--watch", flag], { from: "user" });
  await expect(parsing).rejects.toMatchObject({ code: "commander.conflictingOption" });
});

test("keeps a design file's comments and encoding, and restores its bytes after an undo", async () => {
  const nodes = ["api", "mail"].map((id) => ({ id, kind: "service" }));
  const print = (count: number): string =>
    JSON.stringify({ format: "plimsoll", version: 1, nodes: nodes.slice(0, count) }, null, 2);
  const original = `\ufeff${print(2)}\n`.replace('"mail",', '"mail", // SMTP').replaceAll("\n", "\r\n");
  const { file, send } = await watch(createFile("shop.plimsoll.json", original));
  async function save(count: number): Promise<string> {
    const { version } = JSON.parse((await send("GET", { headers: { "plimsoll-version": "" } })).body);
    await send("PUT", { body: print(count), headers: { "plimsoll-version": version } });
    return contentOf(file);
  }
  expect(await save(1)).toContain("    }\r\n    // SMTP\r\n  ]");
  expect(await save(2)).toBe(original);
  fs.writeFileSync(file, original.replace("SMTP", "IMAP"));
  expect(await save(1)).toContain("    }\r\n    // IMAP\r\n  ]");
});
