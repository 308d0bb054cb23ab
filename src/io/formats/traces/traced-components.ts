import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { ImportedComponent, SourceLocation } from "#src/io/import/imported-graph.ts";
import { findKindGuess } from "#src/io/import/resolve-kind.ts";
import type { SpanNode } from "./link-spans.ts";
import { databaseOf, findDatabaseServers, hostOf, type Peer } from "./peers.ts";
import { attributeOf, type Span } from "./span.ts";

/** A service that emits spans, or a peer that doesn't. */
export interface TracedComponent {
  readonly key: string;
  readonly name: string;
  readonly peer: Peer | null;
  readonly at: SourceLocation | undefined;
}

/** Gives every service and peer in the traces one identity. */
export class TracedComponents {
  private readonly byKey = new Map<string, TracedComponent>();
  /** Services by name and by the addresses at which they responded, for calls whose server span is missing. */
  private readonly serviceNames = new Map<string, string | null>();
  private readonly deployments = new Map<string, Map<string, Peer>>();
  private readonly deploymentByCaller = new Map<string, Peer>();
  private readonly servers: ReadonlyMap<Span, Peer>;

  constructor(nodes: readonly SpanNode[]) {
    this.servers = findDatabaseServers(nodes.map(({ span }) => span));
    for (const { span, parent } of nodes) {
      this.serviceNames.set(span.service.toLowerCase(), span.service);
      const database = this.servers.get(span);
      if (database !== undefined && deploymentOf(database) !== "") {
        this.deployments.getOrInsertComputed(database.name, () => new Map()).set(deploymentOf(database), database);
        this.deploymentByCaller.set(`${span.service} ${database.name}`, database);
      }
      if (span.kind !== "server" || parent?.span.kind !== "client") continue;
      const address = `@${hostOf(parent.span)}`;
      // An address that several services respond at belongs to an uninstrumented proxy.
      const isShared = this.serviceNames.has(address) && this.serviceNames.get(address) !== span.service;
      this.serviceNames.set(address, isShared || address === "@" ? null : span.service);
    }
  }

  service(name: string, { at }: Span): TracedComponent {
    return this.intern({ key: serviceKey(name), name, peer: null, at });
  }

  peer(explicit: Peer, span: Span): TracedComponent {
    const service = explicit.isTyped
      ? null
      : (this.serviceNames.get(`@${hostOf(span)}`) ?? this.serviceNames.get(explicit.name.toLowerCase()));
    if (typeof service === "string") return this.service(service, span);
    // Drivers leave the database's name out of some spans, such as those for connecting.
    const server = this.servers.get(span) ?? explicit;
    const peer = (!deploymentOf(server) && this.deploymentByCaller.get(`${span.service} ${server.name}`)) || server;
    const siblings = [...(this.deployments.get(peer.name)?.values() ?? [])];
    if (siblings.length < 2 || deploymentOf(peer) === "")
      return this.intern({ key: `peer:${peer.name}`, name: peer.name, peer, at: span.at });
    const key = `peer:${peer.name} ${deploymentOf(peer)}`;

    const isUnique =
      peer.namespace !== "" && siblings.filter(({ namespace }) => namespace === peer.namespace).length < 2;
    const label = isUnique ? peer.namespace : peer.host.replace(/\.[^:]*/, "") || peer.namespace;
    const name = label.toLowerCase().includes(peer.name.toLowerCase()) ? label : `${peer.name} ${label}`;
    return this.intern({ key, name, peer, at: span.at });
  }

  private intern(component: TracedComponent): TracedComponent {
    return this.byKey.getOrInsertComputed(component.key, () => component);
  }
}

function deploymentOf({ host, namespace }: Peer): string {
  return `${host} ${namespace}`.trim();
}

export function serviceKey(name: string): string {
  return `service:${name}`;
}

/** The behavior of a service in the traces or the dependency list. */
interface ServiceFacts {
  /** The spans in which it starts to handle a request. */
  readonly entries: readonly Span[];
  readonly isCalled: boolean;
  readonly makesCalls: boolean;
  /** True if it passes each request to one target, apart from authentication. */
  readonly forwards: boolean;
}

/** Types that a service's name can select. Names such as "driver", "payment", or "email" are just services here. */
const namedKinds: ReadonlySet<string> = new Set([
  "authentication-service",
  "configuration-store",
  "reverse-proxy",
  "web-server",
  "websocket-gateway",
]);
const loadGenerator = /load.?(?:gen|test)|locust|\bk6\b|jmeter|gatling/i;

/** Returns the component type of a service, from its name if that agrees with its behavior. */
export function describeService(
  name: string,
  facts: ServiceFacts,
): Pick<ImportedComponent, "kind" | "hints" | "kindGuess"> {
  const { entries, isCalled, makesCalls, forwards } = facts;
  const named = recognizeName(name).kind ?? "service";
  const role = roleOf(named);
  const byName = { kind: named, ...definedFields({ kindGuess: findKindGuess({ key: name, name }, named) }) };
  const [first] = entries;
  const serves = entries.some(({ kind }) => kind === "server" || kind === "consumer");
  const resource = first?.resource ?? new Map<string, string>();
  const isDevice =
    resource.get("telemetry.sdk.language") === "webjs" ||
    attributeOf(resource, "browser.platform", "device.model.identifier") !== undefined;
  const isFrontend = /front.?end|web|\bui\b|app/i.test(name);
  if (
    !isCalled &&
    !serves &&
    makesCalls &&
    (isDevice || loadGenerator.test(name) || (role === "source" && !isFrontend))
  )
    return { kind: "client" };
  const database = first === undefined || makesCalls ? null : databaseOf(first);
  if (database !== null && isCalled) return { kind: database.kind, hints: [database.name] };
  const isApplication = entries.some(
    ({ attributes }) => attributeOf(attributes, "http.route", "rpc.method") !== undefined,
  );
  if (role === "broker" && isCalled && !isApplication) return byName;
  if ((role === "store" || role === "cache") && isCalled && !makesCalls && !isApplication) return byName;
  if (resource.has("faas.name")) return { kind: "serverless-function" };
  if (first !== undefined && entries.every(({ kind }) => kind === "consumer")) return { kind: "worker" };
  return namedKinds.has(named) || (role === "router" && forwards) ? byName : { kind: "service" };
}
