import { isIP } from "node:net";
import { describeRedisError, RedisTimeoutError } from "./describe-redis-error.mjs";

/** @typedef {ReturnType<typeof createClients>} Clients */

/**
 * @typedef {object} RedisConnection
 * @property {<Value>(action: (clients: Clients) => Promise<Value>) => Promise<Value>} run Rejects immediately while
 * Redis is unavailable, and after the timeout if it stops responding.
 * @property {() => Promise<boolean>} isHealthy
 * @property {() => void} end
 *
 * @typedef {object} Options
 * @property {(clients: Clients) => Promise<unknown>} probe Rejects if the server can't run rooms.
 * @property {() => void} onDisconnect
 * @property {import("./limits.mjs").Limits} limits
 * @property {(message: string) => void} log
 */

/**
 * Connects to Redis. A failure at startup is a configuration error, but later failures are retried indefinitely. The
 * client library reconnects only if a socket closes, which a frozen or demoted server doesn't do, so this module
 * replaces the clients itself. New connections also resolve the host name again, which finds the new primary.
 *
 * @param {string} url Never logged, because it can contain a password.
 * @param {Options} options
 * @returns {Promise<RedisConnection | string>} The connection, or an error message.
 */
export async function connectToRedis(url, { probe, onDisconnect, limits, log }) {
  if (!/^rediss?:\/\/[^/]/.test(url) || !URL.canParse(url))
    return "PLIMSOLL_REDIS isn't a valid Redis URL; expected redis://HOST:PORT or rediss://HOST:PORT.";
  const redis = await import("redis").catch(() => null);
  if (redis === null)
    return 'PLIMSOLL_REDIS requires the "redis" package, which isn\'t bundled with Plimsoll. Install it in the same location: npm install redis@6';
  const address = new URL(url);
  /** Connecting takes several round trips, and no request waits for it. */
  const connectTimeoutMs = 2 * limits.redisTimeoutMs;
  /** @type {Clients | null} Null while Redis is unavailable. */
  let current = null;
  /** @type {Promise<boolean> | null} */
  let pendingCheck = null;
  /** @type {Set<string>} The causes logged since the connection was last lost or restored. */
  const loggedCauses = new Set();
  let hasEnded = false;

  /** @type {(summary: string, error: unknown) => void} */
  function logOnce(summary, error) {
    const cause = describeRedisError(error, address);
    if (!loggedCauses.has(cause)) log(`${summary} Cause: ${cause}`);
    loggedCauses.add(cause);
  }

  const connect = async () => {
    const clients = createClients(redis, url, connectTimeoutMs);
    try {
      const all = Object.values(clients);
      for (const client of all) client.on("error", (error) => disconnect(clients, error));
      await withTimeout(Promise.all(all.map((client) => client.connect())), connectTimeoutMs);
      await withTimeout(probe(clients), limits.redisTimeoutMs);
      current = clients;
    } catch (error) {
      destroy(clients);
      throw error;
    }
  };

  /** @type {(clients: Clients, error: unknown) => void} */
  function disconnect(clients, error) {
    if (clients !== current) return;
    current = null;
    destroy(clients);
    loggedCauses.clear();
    logOnce("Lost the connection to Redis. Rooms are unavailable until it's restored.", error);
    onDisconnect();
    void reconnect();
  }

  async function reconnect() {
    for (let attempt = 1; current === null; attempt++) {
      await new Promise((resolve) => setTimeout(resolve, Math.min(100 * attempt, 2000)).unref());
      if (!hasEnded) await connect().catch((error) => hasEnded || logOnce("Redis is still unavailable.", error));
      if (hasEnded) return end();
    }
    loggedCauses.clear();
    log("Reconnected to Redis.");
  }

  /** Concurrent callers share one probe. */
  async function isHealthy() {
    const clients = current;
    if (clients === null) return false;
    pendingCheck ??= withTimeout(probe(clients), limits.redisTimeoutMs)
      .catch((error) => disconnect(clients, error))
      .then(() => {
        pendingCheck = null;
        return current !== null;
      });
    return pendingCheck;
  }

  function end() {
    hasEnded = true;
    clearInterval(checkTimer);
    const clients = current;
    current = null;
    if (clients !== null) destroy(clients);
  }

  try {
    await connect();
  } catch (error) {
    return `Can't connect to Redis at ${address.host} (PLIMSOLL_REDIS): ${describeRedisError(error, address)}`;
  }
  const checkTimer = setInterval(isHealthy, limits.beatMs).unref();

  return {
    async run(action) {
      const clients = current;
      if (clients === null) throw new Error("Redis is unavailable.");
      try {
        return await withTimeout(action(clients), limits.redisTimeoutMs);
      } catch (error) {
        if (!(error instanceof redis.ErrorReply)) disconnect(clients, error);
        // An error that affects only one room must not disconnect the others, so let the probe decide.
        else void isHealthy().then((isUp) => isUp && logOnce("Redis rejected a command.", error));
        throw error;
      }
    },
    isHealthy,
    end,
  };
}

/**
 * @param {typeof import("redis")} redis
 * @param {string} url
 * @param {number} connectTimeout In milliseconds.
 */
function createClients(redis, url, connectTimeout) {
  const { protocol, hostname } = new URL(url);
  // Node.js sends a TLS server name (SNI) only on request. RFC 6066 doesn't allow an IP address as the name.
  const hasServerName = protocol === "rediss:" && isIP(hostname.replace(/^\[|\]$/g, "")) === 0;
  const tls = hasServerName ? { tls: /** @type {const} */ (true), servername: hostname } : {};
  const create = () =>
    redis.createClient({
      url,
      disableOfflineQueue: true,
      socket: { reconnectStrategy: false, connectTimeout, ...tls },
    });
  return { commandClient: create(), subscriber: create() };
}

/** @type {(clients: Clients) => void} */
function destroy(clients) {
  for (const client of Object.values(clients)) if (client.isOpen) client.destroy();
}

/**
 * The client library's own timeout doesn't apply to a command that it has already sent.
 *
 * @template Value
 * @param {Promise<Value>} promise
 * @param {number} timeoutMs
 * @returns {Promise<Value>}
 */
function withTimeout(promise, timeoutMs) {
  return new Promise((resolve, reject) => {
    // If this process was stalled, the reply might be waiting in the socket. `setImmediate` lets it be read first.
    const timer = setTimeout(() => setImmediate(() => reject(new RedisTimeoutError())), timeoutMs);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
