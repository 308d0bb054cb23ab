import { createHash, randomBytes } from "node:crypto";
import { Agent, type IncomingMessage, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

export interface RoomLoad {
  readonly rooms: number;
  /** Messages per second from each of a room's two members. */
  readonly perSecond: number;
  readonly seconds: number;
}

/** Approximate size of one encrypted edit. */
const messageBytes = 600;
const batchSize = 50;
const deliveryTimeoutMs = 60_000;

/**
 * Creates two-member rooms on a local relay. Members send sequential requests like a browser, but without encryption.
 */
export async function fillRooms(port: number, { rooms, perSecond }: RoomLoad) {
  // Like a proxy, this uses one connection per stream and a pool for other requests.
  const pool = new Agent({ keepAlive: true, maxSockets: 64 });
  const streams: IncomingMessage[] = [];
  let delivered = 0;

  const sendRequest = (method: string, path: string, headers: Record<string, string>, body?: Buffer) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const agent = method === "GET" ? false : pool;
      request({ host: "127.0.0.1", port, method, path, headers, agent }, (response) =>
        Number(response.statusCode) < 300 ? resolve(response.resume()) : reject(new Error(`${response.statusCode}`)),
      )
        .on("error", reject)
        .end(body);
    });

  async function member(path: string) {
    const headers = { "Plimsoll-Member": randomBytes(16).toString("base64url") };
    const stream = await sendRequest("GET", path, headers);
    streams.push(stream);
    let rest = "";
    stream.on("data", (chunk) => {
      const events = (rest + chunk).split("\n\n");
      rest = events.pop() ?? "";
      delivered += events.filter((event) => event.startsWith("event: message")).length;
    });
    return () => sendRequest("POST", path, headers, Buffer.alloc(messageBytes));
  }

  async function room() {
    const secret = randomBytes(16).toString("base64url");
    const path = `/rooms/${createHash("sha256").update(secret).digest().subarray(0, 16).toString("base64url")}`;
    await sendRequest("PUT", path, { "Plimsoll-Owner": secret });
    return [await member(path), await member(path)];
  }

  const senders: (() => Promise<unknown>)[] = [];
  for (let created = 0; created < rooms; created += batchSize)
    senders.push(...(await Promise.all(Array.from({ length: Math.min(batchSize, rooms - created) }, room))).flat());

  return {
    /** Sends each member's messages at even intervals, and waits for their delivery. */
    async send(seconds: number) {
      delivered = 0;
      const [startMs, perMember] = [performance.now(), Math.round(perSecond * seconds)];
      await Promise.all(
        senders.map(async (send, at) => {
          for (let count = 0; count < perMember; count++) {
            await sleep(Math.max(0, startMs + ((count + at / senders.length) * 1000) / perSecond - performance.now()));
            await send();
          }
        }),
      );
      const [sent, endMs] = [perMember * senders.length, performance.now()];
      while (delivered < sent && performance.now() < endMs + deliveryTimeoutMs) await sleep(20);
      return { sent, delivered };
    },
    leave(): void {
      for (const stream of streams) stream.destroy();
      pool.destroy();
    },
  };
}
