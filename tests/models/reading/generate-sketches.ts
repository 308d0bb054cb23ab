import * as fc from "fast-check";

/** Lists start with the plainest choice, so that a counterexample shrinks to a sketch that's easy to read. */
const oneOf = fc.constantFrom<string[]>;
const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { freq: 2 });

export const percentages = fc.constantFrom(50, 2, 5, 10, 20, 30, 75, 90);
export const hitRates = fc.constantFrom(80, 40, 60, 95);
export const routers = oneOf("lb", "alb", "api gateway", "nginx", "envoy", "kong");
export const cdns = oneOf("cdn", "cloudfront", "cloudflare", "fastly", "akamai", "cloud cdn");
export const caches = oneOf("redis", "memcached", "product cache", "elasticache");
export const stores = oneOf("postgres", "mysql", "mongodb", "dynamodb", "cassandra", "main db");
export const queues = oneOf("sqs", "kafka", "rabbitmq", "job queue");

export const serviceNames = [
  ...["shop service", "orders api", "booking service", "search service", "upload service", "feed service"],
  ...["billing api", "ingest api", "admin service", "query service", "payment service", "reporting service"],
];

/** Targets of a service other than its own cache and database. */
const dependencies = oneOf(
  ...["pricing service", "stripe", "twilio", "sendgrid", "s3", "nfs", "elasticsearch", "clickhouse", "bigquery"],
  ...["audit db", "fraud service", "auth0", "datadog", "pagerduty", "vault", "sns", "openai"],
);

/** Labels that suggest an operation, a batch, or a mode. None is a setting in the text syntax. */
const labels = oneOf(
  ...["", "lookup", "charge card", "media", "POST /orders", "GET /prices", "insert row", "send receipt"],
  ...["download file", "bulk export", "hourly rollup", "webhook"],
);

export interface Client {
  readonly name: string;
  readonly total: number;
  /** Null if the client has one total rate, which leaves the mix to inference. */
  readonly writes: number | null;
}

const totals = fc.constantFrom(1000, 40, 200, 8000);

export function clientsNamed(...names: string[]): fc.Arbitrary<Client> {
  return fc
    .tuple(oneOf(...names), totals, optional(fc.constantFrom(0.25, 0, 0.05, 0.6)))
    .map(([name, total, share]) => ({ name, total, writes: share === null ? null : share * total }));
}

export function formatClient({ name, total, writes }: Client): string {
  if (writes === null) return `${name} ${total}/s`;
  return `${name} reads ${total - writes}/s${writes > 0 ? ` writes ${writes}/s` : ""}`;
}

export interface Call {
  readonly target: string;
  readonly label: string;
}

export const calls: fc.Arbitrary<Call> = fc.record({ target: dependencies, label: labels });

export function formatCall(source: string, { target, label }: Call, settings = ""): string {
  const suffix = `${label} ${settings}`.trim();
  return `${source} -> ${target}${suffix && `: ${suffix}`}`;
}

/** Clients that reach one service through a chain of components, so the service gets every request. */
export interface Sketch {
  readonly clients: readonly Client[];
  readonly front: readonly string[];
  readonly service: string;
  readonly store: string;
  readonly cache: { readonly name: string; readonly hitRate: number | null } | null;
  readonly calls: readonly Call[];
  /** A queue with one consumer, `worker`, which calls `workerStore`. */
  readonly queue: string | null;
}

export const worker = "export worker";
export const workerStore = "archive db";

export const sketches: fc.Arbitrary<Sketch> = fc.record({
  clients: fc
    .tuple(
      clientsNamed("users", "browsers", "mobile clients", "shoppers"),
      optional(clientsNamed("admins", "partners")),
    )
    .map((clients) => clients.filter((client) => client !== null)),
  front: fc.array(routers, { maxLength: 1 }),
  service: oneOf(...serviceNames),
  store: stores,
  cache: optional(fc.record({ name: caches, hitRate: optional(hitRates) })),
  calls: fc.uniqueArray(calls, { maxLength: 2, selector: ({ target }) => target }),
  queue: optional(queues),
});

/** Sketches whose clients all have typed reads and writes. */
export const sketchesWithMix: fc.Arbitrary<Sketch> = sketches.map((sketch) => ({
  ...sketch,
  clients: sketch.clients.map((client) => ({ ...client, writes: client.writes ?? client.total / 4 })),
}));

export const sketchesWithCdn: fc.Arbitrary<Sketch> = fc
  .tuple(sketches, optional(cdns))
  .map(([sketch, cdn]) => (cdn === null ? sketch : { ...sketch, front: [cdn, ...sketch.front] }));

export function linesOf({ clients, front, service, store, cache, calls: others, queue }: Sketch): readonly string[] {
  return [
    ...clients.map((client) => [formatClient(client), ...front, service].join(" -> ")),
    ...(cache ? [`${service} -> ${cache.name}${cache.hitRate ? ` ${cache.hitRate}% hit rate` : ""}`] : []),
    `${service} -> ${store}`,
    ...others.map((call) => formatCall(service, call)),
    ...(queue ? [`${service} ~> ${queue} -> ${worker} -> ${workerStore}`] : []),
  ];
}

export function without(sketch: Sketch, target: string): Sketch {
  return { ...sketch, calls: sketch.calls.filter((call) => call.target !== target) };
}

/** Returns the typed rates. `writes` counts only clients with a typed mix. */
export function ratesOf({ clients }: Pick<Sketch, "clients">): Readonly<Record<"total" | "reads" | "writes", number>> {
  const total = clients.reduce((sum, client) => sum + client.total, 0);
  const writes = clients.reduce((sum, client) => sum + (client.writes ?? 0), 0);
  return { total, reads: total - writes, writes };
}
