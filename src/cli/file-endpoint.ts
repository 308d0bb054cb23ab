import { createHash, timingSafeEqual } from "node:crypto";
import { accessSync, constants, existsSync, realpathSync, statSync } from "node:fs";
import type { IncomingMessage, RequestListener } from "node:http";
import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { kindDirectory } from "#library/catalog.ts";
import { keepComments } from "#src/core/design/file/keep-comments.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { decodeLines, encodeLike } from "#src/disk/encode-like.ts";
import type { WatchedFile } from "#src/io/files/watched-file.ts";
import { maxFileBytes } from "#src/io/import/size-limits.ts";
import { isSameOrigin, readBody } from "#src/server/rooms/requests.mjs";
import { readBytes } from "./read-design.ts";
import { writeOutput } from "./write-output.ts";

type Reply = readonly [status: number, body?: string];

/** Editors delete or truncate a file while they save it, so a change gets this long to finish. */
const settleMs = 150;

const hashOf = (content: Buffer | string): string => createHash("sha256").update(content).digest("hex");

/** Serves a `WatchedFile`. Each request reads the file by its path, so replacing the file doesn't end the watch. */
export function createFileEndpoint(file: string, isText: boolean, token: string): RequestListener {
  const path = realpathSync(file);
  /** Each save edits the last text that another program wrote, so that an undo puts every comment back in place. */
  let authoredText = "";
  let savedVersion: string | null = null;

  function read(): Buffer {
    // A checkout can replace the file with a link to another one.
    if (!existsSync(file) || realpathSync(file) !== path || !statSync(path).isFile())
      throw new Error("The file was moved or deleted. Restore it to continue.");
    return Buffer.from(readBytes(path));
  }

  async function get(knownVersion: unknown): Promise<Reply> {
    if (existsSync(file) && hashOf(read()) === knownVersion) return [204];
    await sleep(settleMs);
    const bytes = read();
    const watched: WatchedFile = {
      id: hashOf(path),
      name: basename(file),
      isText,
      version: hashOf(bytes),
      text: decodeLines(bytes, basename(file)),
    };
    return watched.version === knownVersion ? [204] : [200, JSON.stringify(watched)];
  }

  /** Never awaits, so that no request comes between the version check and the write. */
  function put(knownVersion: unknown, body: Buffer | null): Reply {
    if (body === null) return [413, "The design is too large to save."];
    const original = read();
    if (hashOf(original) !== knownVersion) return [412, "The file changed on disk."];
    // An atomic write would replace a read-only file too.
    accessSync(path, constants.W_OK);
    if (knownVersion !== savedVersion) {
      authoredText = decodeLines(original);
      savedVersion = null;
    }
    const text = isText ? String(body) : keepComments(authoredText, String(body), kindDirectory);
    const bytes = encodeLike(original, text);
    writeOutput(path, bytes, true);
    savedVersion = hashOf(bytes);
    return [200, savedVersion];
  }

  async function reply(request: IncomingMessage): Promise<Reply> {
    const { authorization = "", "plimsoll-version": version } = request.headers;
    // Hashing makes the lengths equal.
    const hasToken = timingSafeEqual(Buffer.from(hashOf(authorization)), Buffer.from(hashOf(`Bearer ${token}`)));
    if (!hasToken || !isSameOrigin(request, null)) return [403];
    if (request.method === "PUT") return put(version, await readBody(request, maxFileBytes));
    return request.method === "GET" ? get(version) : [405];
  }

  return async (request, response) => {
    const [status, body] = await reply(request).catch((error: unknown): Reply => [409, errorMessageOf(error)]);
    response.writeHead(status, { "Cache-Control": "no-store", "Content-Type": "text/plain; charset=utf-8" }).end(body);
  };
}
