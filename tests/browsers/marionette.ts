import { EventEmitter, once } from "node:events";
import { connect } from "node:net";
import type { Defer } from "./driver.ts";

type Send = <Value>(command: string, parameters?: object) => Promise<Value>;

/** Connects to Firefox's built-in WebDriver server. Each message is `LENGTH:JSON`, with the length in bytes. */
export async function connectMarionette(port: number, defer: Defer): Promise<Send> {
  const socket = connect(port, "127.0.0.1");
  defer(() => socket.destroy());
  await once(socket, "connect");
  const responses = new EventEmitter();
  let received = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    for (let colon = received.indexOf(":"); colon >= 0; colon = received.indexOf(":")) {
      const end = colon + 1 + Number(received.toString("utf8", 0, colon));
      if (received.length < end) return;
      const message: unknown = JSON.parse(received.toString("utf8", colon + 1, end));
      received = received.subarray(end);
      // A response is [1, id, error, result]. The server's greeting is an object.
      if (Array.isArray(message)) responses.emit(String(message[1]), message[2], message[3]);
    }
  });
  let lastId = 0;
  return async (command, parameters = {}) => {
    const request = JSON.stringify([0, ++lastId, command, parameters]);
    socket.write(`${Buffer.byteLength(request)}:${request}`);
    const [error, result] = await once(responses, String(lastId), { signal: AbortSignal.timeout(90_000) });
    if (error !== null) throw new Error(`${command} failed: ${error.message}`);
    return result?.value;
  };
}
