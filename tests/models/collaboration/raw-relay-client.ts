import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { type Limits, limits } from "#src/server/rooms/limits.mjs";
import { createRelay } from "#src/server/rooms/relay.mjs";
import { createStaticServer } from "#src/server/static-server.mjs";

export interface RelayTestOptions {
  readonly redis?: string;
  readonly origin?: string;
  readonly limits?: Partial<Limits>;
  readonly log?: (message: string) => void;
}

/** Starts an in-process relay that stops when the test ends. Returns its port. */
export async function startLocalRelay(options: RelayTestOptions = {}): Promise<number> {
  const relay = await createRelay({ log: () => {}, ...options, limits: { ...limits, ...options.limits } });
  if (typeof relay === "string") throw new Error(relay);
  const server = createStaticServer(new Map(), relay).listen(0, "127.0.0.1");
  onTestFinished(() => {
    server.close().closeAllConnections();
    relay.end();
  });
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

type Headers = Readonly<Record<string, string>>;

const newSecret = () => randomBytes(16).toString("base64url");
const idOf = (secret: string) => createHash("sha256").update(secret).digest().subarray(0, 16).toString("base64url");

function send(port: number, method: string, path: string, headers: Headers, body?: Buffer | string) {
  return new Promise<IncomingMessage>((resolve, reject) =>
    request({ host: "127.0.0.1", port, method, path, headers }, resolve).on("error", reject).end(body),
  );
}

/** Returns the status and reason, such as "409 full". Omits the reason unless the message is a full sentence. */
async function outcomeOf(response: IncomingMessage): Promise<string> {
  const { reason, message } = JSON.parse((await text(response)) || "{}");
  return /^[A-Z].+\.$/.test(message) ? `${response.statusCode} ${reason}` : String(response.statusCode);
}

export const requestOutcome = (...request: Parameters<typeof send>): Promise<string> =>
  send(...request).then(outcomeOf);

/** Creates a room client that uses the HTTP protocol directly, without the browser adapter. */
export function createRawRoom() {
  const owner = { "Plimsoll-Owner": newSecret() };
  const path = `/rooms/${idOf(owner["Plimsoll-Owner"])}`;
  return {
    path,
    owner,
    open: (port: number, headers: Headers = {}) => requestOutcome(port, "PUT", path, { ...owner, ...headers }),
    close: (port: number) => requestOutcome(port, "DELETE", path, owner),
    async join(port: number, { isOwner = false, secret = newSecret(), reads = true } = {}) {
      const member = { "Plimsoll-Member": secret };
      const response = await send(port, "GET", path, { ...member, ...(isOwner ? owner : {}) });
      const outcome = response.statusCode === 200 ? "200" : await outcomeOf(response);
      let stream = "";
      response.on("error", () => {});
      const read = () =>
        response.on("data", (chunk) => {
          stream += chunk;
        });
      if (reads) read();
      const data = (type: string) =>
        [...stream.matchAll(new RegExp(`event: ${type}\ndata: ?(.*)\n\n`, "g"))].map(([, payload = ""]) => payload);
      return {
        id: idOf(secret),
        secret,
        outcome,
        read,
        post: (body: Buffer | string, headers: Headers = {}, at = port) =>
          requestOutcome(at, "POST", path, { ...member, ...headers }, body),
        heard: () => data("message").map((payload) => Buffer.from(payload.split(" ")[1] ?? "", "base64").toString()),
        senders: () => data("message").map((payload) => payload.split(" ")[0]),
        members: (): readonly unknown[] => JSON.parse(data("members").at(-1) ?? '{"members":[]}').members,
        isToldClosed: () => data("closed").length > 0,
        isCut: () => response.closed,
        leave: () => void response.destroy(),
      };
    },
  };
}
