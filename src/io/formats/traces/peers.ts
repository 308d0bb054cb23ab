import { productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import { unique } from "#src/core/util/collections.ts";
import { urlOf } from "./operations.ts";
import { attributeOf, type Span } from "./span.ts";

/** A component that emits no spans, as its callers' spans describe it. */
export interface Peer {
  /** The product, or the host of an unknown one. */
  readonly name: string;
  /** Tells apart two deployments of one product, such as two databases. Empty if the span doesn't say. */
  readonly host: string;
  readonly namespace: string;
  readonly kind: string;
  /** The word that selects the product in the name table. */
  readonly hint?: string;
  /** False if the span gives only an address. */
  readonly isTyped: boolean;
}

/** Values of `db.system` and `messaging.system` whose last part isn't a name in the name table. */
const productNames: ReadonlyMap<string, string> = new Map([
  ["microsoft.sql_server", "SQL Server"],
  ["oracle.db", "Oracle"],
  ["ibm.db2", "IBM Db2"],
  ["db2", "IBM Db2"],
  ["sap.hana", "SAP HANA"],
  ["other_sql", "SQL database"],
  ["sql", "SQL database"],
  ["h2database", "H2"],
  ["aws_sqs", "SQS"],
  ["amazonsqs", "SQS"],
  ["aws_sns", "SNS"],
  ["gcp_pubsub", "Google Pub/Sub"],
]);

/** Returns the broker that a producer or consumer span names. */
export function brokerOf({ attributes }: Span): Peer | null {
  const system = attributes.get("messaging.system");
  if (system === undefined && !attributes.has("message_bus.destination")) return null;
  return typedPeer(productName(system ?? "broker"), ["broker"], "queue");
}

/** Returns the component that a span calls, if its attributes name one. */
export function peerOf(span: Span): Peer | null {
  const { attributes, kind } = span;
  if (kind === "server" || kind === "consumer") return null;
  const database = databaseOf(span);
  if (database !== null) return database;
  if (kind === "internal") return null;
  const broker = brokerOf(span);
  if (broker !== null) return broker;
  const service = attributeOf(attributes, "service.peer.name", "peer.service");
  if (kind !== "client") return service === undefined ? null : addressedPeer(service, "");
  const awsService = attributes.get("rpc.service");
  if (attributeOf(attributes, "rpc.system", "rpc.system.name") === "aws-api" && awsService !== undefined)
    return typedPeer(cleanName(awsService.replace(/^Amazon/, "")), ["store", "broker", "server"], "external-api");
  const provider = attributeOf(attributes, "gen_ai.provider.name", "gen_ai.system");
  if (provider !== undefined) {
    const name = productName(provider);
    return typedPeer(recognizeName(name).kind === "external-api" ? name : "LLM", [], "external-api");
  }
  const host = hostOf(span);
  return service === undefined && host === "" ? null : addressedPeer(service ?? "", host);
}

export function databaseOf(span: Span): Peer | null {
  const system = attributeOf(span.attributes, "db.system.name", "db.system", "db.type");
  if (system === undefined) return null;
  const host = hostOf(span).replace(/:\d+$/, "");
  const namespace = cleanName(attributeOf(span.attributes, "db.namespace", "db.name", "db.instance") ?? "");
  return {
    ...typedPeer(productName(system), ["store", "cache"], "relational-database"),
    host: isAnonymous(host) ? "" : host,
    // Redis numbers its databases, and they share one server.
    namespace: /^\d*$/.test(namespace) ? "" : namespace,
  };
}

/** Returns the database server that each span calls. The namespaces at one host and port share a server. */
export function findDatabaseServers(spans: readonly Span[]): ReadonlyMap<Span, Peer> {
  const calls = spans.flatMap((span) => {
    const peer = span.kind === "server" ? null : databaseOf(span);
    if (peer === null) return [];
    const [host = "", port = ""] = hostOf(span, "network.peer.address", "net.peer.ip", "peer.ipv4").split(":");
    const machine = /^(?:localhost$|127\.)/.test(host) ? `@${span.resource.get("host.name") ?? span.service}` : host;
    return { span, peer, port, key: `${peer.name} ${machine || `/${peer.namespace}`}` };
  });
  const servers = new Map<Span, Peer>();
  for (const onHost of Map.groupBy(calls, ({ key }) => key).values()) {
    // A span can omit the default port. The lowest port is assumed to be that one.
    const [lowest] = unique(onHost.flatMap(({ port }) => Number(port) || [])).sort((a, b) => a - b);
    for (const [port, same] of Map.groupBy(onHost, (call) => Number(call.port) || lowest)) {
      const names = unique(same.flatMap(({ peer }) => peer.namespace || [])).sort();
      for (const { span, peer } of same) {
        const host = peer.host === "" || port === lowest ? peer.host : `${peer.host}:${port}`;
        servers.set(span, { ...peer, host, namespace: host && names.length > 1 ? "" : names.slice(0, 3).join(", ") });
      }
    }
  }
  return servers;
}

/** Returns the host and port that a client span calls, without the credentials that a URL can contain. */
export function hostOf(span: Span, ...moreKeys: readonly string[]): string {
  const keys = ["server.address", "net.peer.name", "peer.hostname", "http.host", ...moreKeys];
  const authority = /^[a-z]+:\/\/([^/?#]*)/i.exec(urlOf(span) ?? "")?.[1];
  const address = (attributeOf(span.attributes, ...keys) ?? authority ?? "").split("@").at(-1) ?? "";
  const match = /^([\w.-]{1,200})(?::(\d{1,5}))?$/.exec(address.toLowerCase());
  if (match === null) return "";
  const portKeys = ["server.port", "net.peer.port", "peer.port", "network.peer.port"];
  const port = match[2] ?? attributeOf(span.attributes, ...portKeys) ?? "";
  return /^\d{1,5}$/.test(port) ? `${match[1]}:${port}` : (match[1] ?? "");
}

function isAnonymous(host: string): boolean {
  return host === "localhost" || host === "host.docker.internal" || /^[\d.]+$/.test(host);
}

function typedPeer(name: string, roles: readonly string[], fallbackKind: string): Peer {
  const { kind } = recognizeName(name);
  const isKnown = kind !== null && (roles.includes(roleOf(kind)) || roleOf(kind) === "external");
  return { name, host: "", namespace: "", kind: isKnown ? kind : fallbackKind, hint: name, isTyped: true };
}

/** A public host is a third party. A host inside the cluster is named by its first label. */
function addressedPeer(service: string, address: string): Peer {
  const host = address.replace(/:\d+$/, "");
  const labels = host.split(".");
  const isInternal = labels.length === 1 || /\.(?:svc|local|internal|consul|lan|default)$/.test(host);
  if (service === "" && !isInternal && !isAnonymous(host)) {
    const hint = labels.at(-1) === "com" && labels.includes("s3") ? "S3" : (labels.at(-2) ?? host);
    return { ...typedPeer(hint, hint === "S3" ? ["store"] : [], "external-api"), name: host, isTyped: false };
  }
  const name = cleanName(service) || (isAnonymous(host) ? address : (labels[0] ?? host));
  // A host named "ledger" or "events" is a service, unless it also names a product or a kind of data store.
  const isData = /db|database|cache/i.test(name) || productsIn(name).length > 0;
  const peer = typedPeer(name, ["store", "cache", "broker"], "service");
  return { ...peer, ...(!isData && { kind: "service" }), isTyped: false };
}

function productName(system: string): string {
  const name = productNames.get(system.toLowerCase()) ?? cleanName(system.split(".").at(-1) ?? system);
  return recognizeName(name || "database").name;
}

/** Returns "" for anything but a plain identifier, such as a connection string or a file path. */
export function cleanName(text: string): string {
  return /^[\p{L}\p{N}_. -]{1,60}$/u.test(text) ? text.trim() : "";
}
