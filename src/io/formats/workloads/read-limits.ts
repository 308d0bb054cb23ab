import { kindDirectory } from "#library/catalog.ts";
import { isApplication } from "#src/analysis/inference/tiers.ts";
import type { JsonValue, Settings } from "#src/core/design/document.ts";
import { definedFields, unique } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "#src/io/import/imported-graph.ts";
import { parseBytes, parseDurationMs, parseWhole } from "./quantities.ts";
import type { ReadBudget } from "./read-budget.ts";
import {
  type HostResolver,
  nginxTimeoutMs,
  parseProxyMs,
  proxyTimeoutKeys,
  readProxyBackends,
  readTraefikBackends,
} from "./read-proxy-backends.ts";
import { readWorkers, startsServer } from "./read-workers.ts";
import {
  type AddressResolver,
  activeTargets,
  type Backend,
  commandOf,
  isActive,
  toBackend,
  type Workload,
} from "./workload.ts";
import { type Option, parseCount, WorkloadOptions } from "./workload-options.ts";

export interface LimitedWorkload {
  readonly workload: Workload;
  readonly options: WorkloadOptions;
  readonly backends: readonly Backend[];
}

/** Applies the limits in each workload's command, variables, and configuration files. */
export function readLimits(
  workloads: readonly Workload[],
  resolve: AddressResolver,
  budget: ReadBudget,
): LimitedWorkload[] {
  const results = workloads.map((workload) => applyLimits(workload, resolve, budget));
  // Many workloads can share a variable that only one of them uses, so it's listed once, under a server if possible.
  const owners = new Map<unknown, Workload>();
  const examinedBy = ({ options }: LimitedWorkload): unknown[] => [...options.outcomes.keys()].map(({ at }) => at);
  const read = new Set(results.flatMap(examinedBy));
  const active = workloads.filter(isActive);
  for (const workload of [...[...active.flatMap(activeTargets), ...active].filter(isApplication), ...active].reverse())
    for (const { at } of workload.variables) owners.set(at, workload);
  for (const result of results) {
    const { workload, options } = result;
    const examined = new Set(examinedBy(result));
    const unread = options
      .listUnread()
      .filter(({ at }) => (read.has(at) ? examined.has(at) : (owners.get(at) ?? workload) === workload));
    workload.unread = [...(workload.unread ?? []), ...unread];
  }
  return results;
}

function applyLimits(workload: Workload, resolve: AddressResolver, budget: ReadBudget): LimitedWorkload {
  const { text, at } = commandOf(workload);
  // A script's other programs have flags of their own.
  const script = text.slice(0, 4000).replaceAll("\\\n", " ");
  const command = script.split(/&&|\|\||;| -- |\n(?!\s*-)/).findLast(startsServer) ?? script;
  const options = new WorkloadOptions(workload, { text: command, at });
  budget.spend(3 * options.all.length, 0, workload.at);
  const { sizes = {}, settings } = isApplication(workload) ? readWorkers(workload, command, options) : {};
  const resolveHost: HostResolver = (address) => {
    const host = /^(?:\w+:\/\/)?([\w.-]*)/.exec(address.toLowerCase())?.[1] ?? "";
    const labeled = workload.links.filter(({ targetGroup }) => `${targetGroup}@docker` === address);
    return (labeled.length > 0 ? labeled : resolve({ host }, workload)).map((item) => toBackend(item).target);
  };
  const weighted = workload.configs.flatMap((config) => readTraefikBackends(config, resolveHost, budget));
  if (weighted.length > 0) options.read(/weight$/, parseWhole);
  // The Compose reader puts this label on Traefik's connection.
  options.read(/^TRAEFIK_\w+_SERVER_WEIGHT$/, parseWhole);
  const proxied = readProxyBackends(options, resolveHost);
  // A proxy's own timeout covers all its calls, so it must not cut a longer one short.
  const timeouts = options
    .find(proxyTimeoutKeys)
    .map((option) => options.read(proxyTimeoutKeys, parseProxyMs, [option]) ?? 0);
  const timeoutMs =
    timeouts.length > 0 &&
    Math.max(
      ...timeouts.slice(0, 1000),
      ...proxied.slice(0, 1000).map((backend) => Number(backend.settings?.["timeoutMs"] ?? nginxTimeoutMs)),
    );
  workload.sizes = { ...(timeoutMs && { timeoutMs }), ...sizes, ...workload.sizes };
  workload.settings = { ...workload.settings, ...settings, ...readSettings(workload, options) };
  return {
    workload,
    options,
    backends: [
      ...workload.links.filter((link) => !weighted.some(({ target }) => target === link.target)),
      ...weighted,
      ...proxied,
      ...(isApplication(workload) ? readClientLimits(workload, options, sizes) : []),
    ],
  };
}

/** Redis reads "1m" as 10^6 bytes and "1mb" as 2^20. Memcached counts in MiB. */
const parseCacheBytes = (text: string, key: string): number | undefined =>
  /max_?memory$/i.test(key)
    ? parseBytes(text, /b$/i.test(text) ? 1024 : 1000)
    : parseBytes(text.replace(/\d$/, "$&m"), 1024);

function parseRetentionHours(text: string, key: string): number | undefined {
  const amount = Number(text) / (/ms$/i.test(key) ? 3_600_000 : /minutes$/i.test(key) ? 60 : 1);
  return amount > 0 ? amount : undefined;
}

/** A zone with any other key, such as the client's address, limits each client separately. */
function parseServerRate(text: string): number | undefined {
  const [, rate, unit] = /^(?:\$server_name|\$host|\w+) .*rate=(\d+)r\/([sm])/.exec(text) ?? [];
  return rate === undefined ? undefined : Number(rate) / (unit === "m" ? 60 : 1);
}

function parsePolicy(text: string, key: string): string | undefined {
  if (/least_?conn/.test(key + text)) return "least-connections";
  return text === "roundrobin" ? "round-robin" : /hash|source|uri/.test(key + text) ? "hash" : undefined;
}

const proxies = /proxy|balancer|gateway/;

type SettingRule = readonly [
  kinds: RegExp,
  setting: string,
  keys: RegExp,
  parse: (text: string, key: string) => JsonValue | undefined,
];

// biome-ignore format: a table
const settingRules: readonly SettingRule[] = [
  [/relational|replica/, "maxConnections", /^(?:-N|max_connections|(?:POSTGRES(?:QL)?|PG|MYSQL|MARIADB)_MAX_CONNECTIONS)$/, parseCount],
  [/pooler/, "poolSize", /^(?:\w+_)?default_pool_size$/i, parseCount],
  [/pooler/, "poolMode", /pool_mode$/i, (text) => text.replace("statement", "transaction")],
  [/pooler/, "maxClientConnections", /max_client_conn$/i, parseCount],
  [/pooler/, "waitTimeoutMs", /query_wait_timeout$/i, parseDurationMs],
  [/^cache|key-value/, "memoryBytes", /^(?:-m|memory_limit|maxmemory|(?:REDIS|VALKEY)_MAX_?MEMORY|MEMCACHED_CACHE_SIZE)$/, parseCacheBytes],
  [/^cache/, "eviction", /maxmemory_policy$/i, (text) => /lru|lfu|random/.exec(text)?.[0]],
  [/^stream$/, "partitions", /^(?:kafka_(?:cfg_)?)?num_partitions$|default_topic_partitions$/i, parseCount],
  [/^stream$/, "partitions", /^KAFKA_CREATE_TOPICS$/, (text) => parseCount(/^[^:,]+:(\d+)[^,]*$/.exec(text)?.[1] ?? "")],
  [/^stream$/, "retentionHours", /log_retention_(?:hours|minutes|ms)$/i, parseRetentionHours],
  [/^stream$/, "messageCopies", /default_replication_factor$/i, parseCount],
  [/^stream$|queue/, "maxMessageBytes", /message_max_bytes$|^max_message_size$/i, parseCount],
  [proxies, "policy", /^(?:balance|least_conn|(?:ip_)?hash)$/, parsePolicy],
  [proxies, "maxConnectionsPerInstance", /^max_conns$|^maxconn$/, parseCount],
  [proxies, "queueTimeoutMs", /^timeout_queue$/, parseProxyMs],
  [proxies, "retries", /^retries$/, parseWhole],
  [proxies, "healthCheckIntervalMs", /^inter$/, parseProxyMs],
  [proxies, "failedChecks", /^fall$/, parseCount],
  [proxies, "ejectAfterFailures", /^max_fails$/, parseWhole],
  [proxies, "ejectionMs", /^fail_timeout$/, parseProxyMs],
  [/api-gateway/, "rateLimitPerSecond", /^limit_req_zone$/, parseServerRate],
];

function readSettings({ kind = "", sizes }: Workload, options: WorkloadOptions): Settings {
  const settings: Record<string, JsonValue> = {};
  const limitsAllPaths = options
    .find(/^limit_req$/)
    .some(({ parent }) => parent?.key !== "location" || parent.text === "/");
  // Outside a server line, HAProxy's maxconn limits the clients.
  const applies = ({ key, parent }: Option): boolean =>
    key === "maxconn" ? /server/.test(parent?.key ?? "") : key !== "limit_req_zone" || limitsAllPaths;
  const servers = options
    .find(/^server$/)
    .filter(({ parent }) => /^(?:upstream|backend|listen)$/.test(parent?.key ?? ""));
  for (const [, setting, keys, parse] of settingRules.filter(([kinds]) => kinds.test(kind))) {
    const configured = options.find(keys).filter(applies);
    const limited = new Set(
      configured.map(({ parent }) => (parent?.key === "default_server" ? parent.parent : parent)),
    );
    const isPartial =
      setting === "maxConnectionsPerInstance" &&
      ![...limited].some((block) => block?.key === "defaults") &&
      servers.some((server) => !limited.has(server) && !limited.has(server.parent));
    if (proxies.test(kind) && (isPartial || unique(configured.map(({ text }) => text)).length > 1)) {
      options.reject(configured, "The value differs between targets");
      continue;
    }
    const parseValid: typeof parse = (text, key) =>
      [parse(text, key)].find((parsed = null) => kindDirectory.checkSettings(kind, { [setting]: parsed }).length === 0);
    const value = options.read(keys, parseValid, configured);
    const isTotal = setting === "rateLimitPerSecond" || (kind === "cache" && setting === "memoryBytes");
    if (value !== undefined) settings[setting] = isTotal ? Number(value) * (sizes.instances ?? 1) : value;
  }
  return settings;
}

const urlPoolKeys = /^(?:pool(?:_size|_max_conns)?|connection_limit|max(?:imum)?_pool_size)$/;
const sqlPoolKeys =
  /(?:^|_)(?:db|database|pg|postgres|mysql|sql_?alchemy|hikari)_+(?:(?:max(?:imum)?_?|connection_)?pool(?:_max)?(?:_?size)?|max_open_conn(?:ection)?s)$|^(?:pool_size|(?:db|database)_max_conn(?:ection)?s)$/i;

/** A number without a unit could be seconds or milliseconds. */
const parseCallTimeoutMs = (text: string, key: string): number | undefined =>
  key.endsWith("TIMEOUT") && /\d$/.test(text) ? undefined : parseDurationMs(key.endsWith("_MS") ? `${text}ms` : text);

/** Reads the pool size and the timeout of an application's calls. */
function readClientLimits(
  workload: Workload,
  options: WorkloadOptions,
  { singleCoreProcesses = 1 }: ImportedSizes,
): Backend[] {
  const candidates = options.find(/pool|conn|timeout|overflow/i).slice(0, 200);
  return (candidates.length === 0 ? [] : activeTargets(workload)).map((target) => {
    const name = target.name.replace(/\W/g, "_").toUpperCase();
    const named = candidates.filter(
      ({ key }) => key.replace(/_(?:(?:REQUEST_|READ_)?TIMEOUT\w*|POOL_SIZE)$/, "") === name,
    );
    const inUrl = candidates.filter(
      ({ parent }) => parent && workload.calls.get(target)?.variables?.includes(parent.name),
    );
    const forSql = /relational|replica|pooler/.test(target.kind ?? "")
      ? candidates.filter(({ parent }) => !parent)
      : [];
    const pool =
      options.read(urlPoolKeys, parseCount, inUrl) ??
      options.read(/POOL_SIZE$/, parseCount, named) ??
      options.read(sqlPoolKeys, parseCount, forSql);
    // Each process has its own pool, and SQLAlchemy's can overflow.
    const connectionPool =
      pool && singleCoreProcesses * (pool + (options.read(/max_overflow$/i, parseWhole, forSql) ?? 0));
    const timeoutMs = options.read(/TIMEOUT(?:_MS|_SEC(?:OND)?S)?$/, parseCallTimeoutMs, named);
    return { target, settings: definedFields({ connectionPool, timeoutMs }) };
  });
}
