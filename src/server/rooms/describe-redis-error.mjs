import { unescape as decodePercent } from "node:querystring";

export class RedisTimeoutError extends Error {
  constructor() {
    super("Command timeout");
  }
}

/** @type {readonly (readonly [RegExp, string])[]} Errors with the same remedy share a description. */
const knownCauses = [
  [/^(Command|Connection) timeout/, "The server isn't responding."],
  [/ECONNREFUSED|ECONNRESET|EPIPE|Socket closed/, "The server closed or refused the connection."],
  [/READONLY|MASTERDOWN/, "The server is a read-only replica. PLIMSOLL_REDIS must point to the primary."],
  [
    /CROSSSLOT|CLUSTERDOWN|^MOVED|cluster mode/,
    "The server is in cluster mode, which the relay doesn't support. Use a server with cluster mode disabled.",
  ],
];

/**
 * Describes an error for the log, without passwords or room IDs.
 *
 * @param {unknown} error
 * @param {URL} url
 */
export function describeRedisError(error, { password }) {
  // If a host has several addresses, Node.js throws an error with a code but no message.
  const text = error instanceof Error ? error.message || String(Reflect.get(error, "code") ?? error.name) : `${error}`;
  const known = knownCauses.find(([pattern]) => pattern.test(text));
  if (known !== undefined) return known[1];
  // Redis echoes the arguments of a command that it doesn't know, and those of HELLO include the password.
  const summary = text
    .replace(/(, with args beginning with| script: |\n).*/s, "")
    .replace(/plimsoll:room:[\w:-]+/g, "…");
  return password === "" ? summary : summary.replaceAll(decodePercent(password), "…");
}
