import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { env, type Fields, read, resource, service, workload } from "#tests/support/io/manifests.ts";

function analyze(...resources: readonly Fields[]) {
  const { design, preview } = importGraph(read(...resources).graph, { readsPerSecond: 2000 });
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const { model, resolved } = prepared.value.compiled;
  return {
    design,
    unread: preview.skippedLimits.map(({ title }) => title).join("\n"),
    node: (name: string) => reportAt(prepared.value, 1).nodes.find(({ id }) => id === name),
    callTo: (name: string) => model.calls.find(({ edge }) => resolved.edges[edge]?.target.node.id === name),
  };
}

const withSpec = (kind: string, spec: Fields, name = "r") => resource(kind, name, { spec });
const istio = (kind: string, spec: Fields) => resource(kind, "r", { spec }, "networking.istio.io/v1");
const app = (name: string, container: Fields = {}) => [workload(name, container, { replicas: 9 }), service(name)];
const apps = [...app("shop"), ...app("next")];
const exposed = service("outside", "api", { type: "LoadBalancer" });
const caller = [workload("api", env({ SHOP_URL: "http://shop" }), { replicas: 9 }), exposed];
const gateway = withSpec("Gateway", { gatewayClassName: "eg" }, "edge");
const httpRoute = (rules: readonly Fields[], parentRefs: readonly Fields[] = [{ name: "edge" }]) =>
  withSpec("HTTPRoute", { parentRefs, rules });
const to = (name: string, rule: Fields = {}) => ({ backendRefs: [{ name }], ...rule });
const ingress = (name: string, options: Fields = {}) => ({
  kind: "Ingress",
  metadata: {
    name,
    annotations: Object.fromEntries(
      Object.entries(options).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]),
    ),
  },
  spec: { ingressClassName: "nginx", rules: [{ http: { paths: [{ backend: { service: { name } } }] } }] },
});

describe("routes", () => {
  const split = [
    { name: "shop", weight: 95 },
    { name: "next", weight: 5 },
  ];
  const route = split.map(({ name, weight }) => ({ destination: { host: name }, weight }));
  const ratesOf = (...resources: readonly Fields[]) => {
    const rates = Object.entries(edgeRatesOf(analyze(...resources).design));
    return ["shop", "next"].map((name) => rates.find(([key]) => key.endsWith(`>${name}`))?.[1] ?? 0);
  };
  const canary = [
    ingress("next", { canary: "true", "canary-weight": 50, "canary-weight-total": 1000 }),
    ingress("shop"),
  ];

  test.each<[string, readonly Fields[]]>([
    ["an HTTPRoute", [gateway, httpRoute([{ backendRefs: split }])]],
    ["an HTTPRoute in a mesh", [...caller, httpRoute([{ backendRefs: split }], [{ kind: "Service", name: "shop" }])]],
    ["a VirtualService", [istio("VirtualService", { gateways: ["edge"], http: [{ route }] })]],
    [
      "a VirtualService in a mesh",
      [...caller, istio("VirtualService", { hosts: ["shop.default.svc"], http: [{ route }] })],
    ],
    [
      "a TrafficSplit",
      [
        ...caller,
        withSpec("TrafficSplit", {
          service: "shop",
          backends: split.map(({ name, weight }) => ({ service: name, weight })),
        }),
      ],
    ],
    ["an OpenShift Route", [withSpec("Route", { to: split[0], alternateBackends: split.slice(1) })]],
    ["an HTTPProxy", [withSpec("HTTPProxy", { routes: [{ services: split }] })]],
    ["a canary Ingress", canary],
    ["an ingress controller", [...canary, workload("edge", { image: "registry.k8s.io/ingress-nginx/controller:v1" })]],
    [
      "a TraefikService",
      [
        withSpec("IngressRoute", { routes: [{ services: [{ kind: "TraefikService", name: "r" }] }] }),
        withSpec("TraefikService", { weighted: { services: split } }),
      ],
    ],
  ])("splits traffic by the weights of %s", (_, resources) => {
    expect(ratesOf(...apps, ...resources)).toEqual([1900, 100]);
  });

  test("splits traffic by the percentages of a Knative Route", () => {
    const knative = (kind: string, name: string, spec: Fields) =>
      resource(kind, name, { spec }, "serving.knative.dev/v1");
    const annotations = { "autoscaling.knative.dev/max-scale": 20, "autoscaling.knative.dev/min-scale": 1 };
    const template = { metadata: { annotations }, spec: { containers: [{ image: "acme/app" }] } };
    const traffic = split.map(({ name, weight }) => ({ configurationName: name, percent: weight }));
    const resources = [
      ...split.map(({ name }) => knative("Configuration", name, { template })),
      knative("Route", "r", { traffic }),
    ];
    expect([ratesOf(...resources), analyze(...resources).unread]).toEqual([[1900, 100], ""]);
  });

  test("reads Traefik's timeout and retries, and lists its rate limit", () => {
    const services = [{ name: "shop", serversTransport: "r" }];
    const { callTo, unread } = analyze(
      ...app("shop"),
      withSpec("IngressRoute", { routes: [{ services, middlewares: [{ name: "cap" }, { name: "r" }] }] }),
      withSpec("Middleware", { retry: { attempts: 3, initialInterval: "70ms" } }),
      withSpec("Middleware", { rateLimit: { average: 5 } }, "cap"),
      withSpec("ServersTransport", { forwardingTimeouts: { responseHeaderTimeout: "4s" } }),
    );
    expect(callTo("shop")).toMatchObject({ timeoutMs: 4000, retries: 2, backoffMs: 70 });
    expect(unread).toMatch(/^\w+: Middleware cap rateLimit$/);
  });

  test("splits a Service's traffic by pods", () => {
    expect(ratesOf(...app("shop"), workload("next", {}, { app: "shop" }), httpRoute([to("shop")]))).toEqual([
      1800, 200,
    ]);
  });

  test("splits a LoadBalancer Service's traffic by pods", () => {
    const outside = service("outside", "shop", { type: "LoadBalancer" });
    expect(ratesOf(...app("shop"), workload("next", {}, { app: "shop" }), outside)).toEqual([1800, 200]);
  });

  test("lists a rule whose weighted backend is missing", () => {
    expect(analyze(...app("shop"), httpRoute([{ backendRefs: split }])).unread).toBe("edge: HTTPRoute rules");
  });

  test("lists a policy under its workload if an Ingress has the same name", () => {
    const policy = istio("DestinationRule", { host: "shop", trafficPolicy: { loadBalancer: { simple: "RANDOM" } } });
    expect(analyze(...apps, ingress("shop"), policy).unread).toMatch(/^shop: /);
  });

  test("sends nothing to a backend with weight 0", () => {
    const http = [{ route: [route[0], { ...route[1], weight: 0 }] }];
    expect(ratesOf(...apps, istio("VirtualService", { gateways: ["edge"], http }))).toEqual([2000, 0]);
  });

  test("follows subsets and their policies, and lists a rule for a header", () => {
    const toSubset = (subset: string) => [{ destination: { host: "shop", subset } }];
    const http = [
      { match: [{ headers: { user: { exact: "tester" } } }], route: toSubset("shop") },
      { route: toSubset("next"), retries: { attempts: 2, perTryTimeout: "1s" } },
    ];
    const subsets = ["shop", "next"].map((name) => ({ name, labels: { app: name } }));
    const trafficPolicy = { connectionPool: { tcp: { maxConnections: 50 } }, outlierDetection: { interval: "1s" } };
    const resources = [
      ...caller,
      workload("shop"),
      ...app("next"),
      withSpec("Service", { selector: { team: "a" } }, "shop"),
      istio("VirtualService", { hosts: ["shop"], http }),
      istio("DestinationRule", { host: "shop", subsets, trafficPolicy }),
    ];
    const { design, unread } = analyze(...resources);
    expect(ratesOf(...resources)).toEqual([0, 2000]);
    expect([...design.edges.values()].find(({ target }) => target === "next")?.settings).toMatchObject({
      timeoutMs: 1000,
      retries: 2,
      connectionPool: 50,
    });
    expect(unread).toMatch(/VirtualService http.match\n.*DestinationRule trafficPolicy.outlierDetection$/);
  });

  test("gives each backend its rule's timeout, or else the gateway's default", () => {
    const rules = [
      to("shop", { timeouts: { request: "200ms" } }),
      to("next", { timeouts: { request: "60s" } }),
      to("tax"),
    ];
    const { callTo } = analyze(...apps, ...app("tax"), gateway, httpRoute(rules));
    expect(["shop", "next", "tax"].map((name) => callTo(name)?.timeoutMs)).toEqual([200, 60_000, 15_000]);
  });

  test("gives Istio no default timeout", () => {
    expect(
      analyze(...apps, istio("VirtualService", { gateways: ["edge"], http: [{ route }] })).callTo("shop")?.timeoutMs,
    ).toBeNull();
  });

  test("reads ingress-nginx annotations, and lists a limit per client", () => {
    const { callTo, unread } = analyze(
      ...apps,
      ingress("shop", { "proxy-read-timeout": 5, "proxy-next-upstream-tries": 2, "limit-rps": 9 }),
    );
    expect(callTo("shop")).toMatchObject({ timeoutMs: 5000, retries: 1 });
    expect(unread).toMatch(/: Ingress limit-rps$/);
  });

  test.each([[[gateway, httpRoute([to("shop"), to("next")])]], [[ingress("shop"), ingress("next")]]])(
    "checks each backend with its own probe",
    (routes) => {
      const probe = (periodSeconds: number, failureThreshold: number) => ({
        readinessProbe: { periodSeconds, failureThreshold },
      });
      const { callTo } = analyze(...app("shop", probe(2, 1)), ...app("next", probe(60, 5)), ...routes);
      expect(["shop", "next"].map((name) => callTo(name)?.proxy?.upstream.healthCheck)).toMatchObject([
        { intervalMs: 2000, failedChecks: 1 },
        { intervalMs: 60_000, failedChecks: 5 },
      ]);
    },
  );

  test("attaches a route to each parent, and follows a ListenerSet", () => {
    const parents = [{ kind: "ListenerSet", name: "r" }, { name: "private" }];
    const { calls } = read(
      ...apps,
      gateway,
      withSpec("ListenerSet", { parentRef: { name: "edge" } }),
      httpRoute([to("shop")], parents),
    );
    expect(calls).toEqual(["edge -> shop", "private -> shop"]);
  });

  const ports = [{ port: 5432 }];
  test.each([
    resource("Endpoints", "legacy", { subsets: [{ addresses: [{ ip: "192.0.2.10" }], ports }] }),
    {
      kind: "EndpointSlice",
      metadata: { name: "x", labels: { "kubernetes.io/service-name": "legacy" } },
      endpoints: [{ addresses: ["192.0.2.10"] }],
      ports,
    },
  ])("adds the database behind a manual $kind", (endpoints) => {
    const { calls, kinds } = read(
      workload("api", env({ DB_HOST: "legacy" })),
      withSpec("Service", {}, "legacy"),
      endpoints,
    );
    expect([calls, kinds["legacy"]]).toEqual([["api -> legacy"], "relational-database"]);
  });
});

describe("sizes", () => {
  const resources = { requests: { cpu: "250m" }, limits: { cpu: 2 } };
  const scaleTargetRef = { name: "api" };
  const hpa = (spec: Fields) => withSpec("HorizontalPodAutoscaler", { scaleTargetRef, maxReplicas: 40, ...spec });
  const cpu = { name: "cpu", target: { averageUtilization: 60 } };
  const sidecar = { initContainers: [{ name: "proxy", restartPolicy: "Always", resources }] };
  const sizesOf = (pod: Fields, ...others: readonly Fields[]) =>
    read(workload("api", {}, { pod, replicas: 3 }), ...others).component("api")?.sizes;

  test.each<[string, number, Fields, Fields?]>([
    ["60% of the request", 27, hpa({ metrics: [{ resource: cpu }] })],
    ["autoscaling/v1", 27, hpa({ targetCPUUtilizationPercentage: 60 })],
    ["the default target", 20, hpa({})],
    ["an average value", 8, hpa({ metrics: [{ resource: { name: "cpu", target: { averageValue: "500m" } } }] })],
    ["a sidecar's request", 14, hpa({ metrics: [{ resource: cpu }] }), sidecar],
    ["one container's request", 27, hpa({ metrics: [{ containerResource: { ...cpu, container: "main" } }] }), sidecar],
    ["KEDA", 27, withSpec("ScaledObject", { scaleTargetRef, triggers: [{ type: "cpu", metadata: { value: 60 } }] })],
  ])("with %s, runs %i pods for 4 vCPUs of work", (_, pods, scaler, pod = {}) => {
    expect(analyze(workload("api", { resources }, { pod }), exposed, scaler).node("api")?.instances).toBe(pods);
  });

  test("inherits limits from the pod or a LimitRange", () => {
    const limits = { cpu: "500m", memory: "1288490188800m" };
    const expected = { cpuLimit: 0.5, memoryBytes: 1_288_490_189 };
    expect(sizesOf({ resources: { limits } })).toMatchObject(expected);
    expect(sizesOf({}, withSpec("LimitRange", { limits: [{ type: "Container", default: limits }] }))).toMatchObject(
      expected,
    );
  });

  test("uses an instance type and zones only if the rules determine them", () => {
    const nodeSelector = { "node.kubernetes.io/instance-type": "m5.large" };
    const rule = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "api" } } };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [rule] } };
    const spread = { ...rule, topologyKey: "topology.kubernetes.io/zone" };
    expect(sizesOf({ nodeSelector, topologySpreadConstraints: [spread] })).toEqual({ instances: 3 });
    expect(sizesOf({ nodeSelector, affinity, topologySpreadConstraints: [{ ...spread, minDomains: 2 }] })).toEqual({
      instances: 3,
      instanceClass: "m5.large",
      zones: 2,
    });
    const pin = (zone: string) => ({ nodeSelector: { [spread.topologyKey]: zone } });
    expect(["a", "b"].map((zone) => sizesOf(pin("a"), workload("db", {}, { pod: pin(zone) }))?.zones)).toEqual([
      1,
      undefined,
    ]);
  });

  test("reads Knative's concurrency and scale", () => {
    const annotations = { "autoscaling.knative.dev/minScale": 2, "autoscaling.knative.dev/target": 5 };
    const template = {
      metadata: { annotations },
      spec: { containerConcurrency: 10, containers: [{ image: "acme/app" }] },
    };
    const { design, unread } = analyze(resource("Service", "api", { spec: { template } }, "serving.knative.dev/v1"));
    expect(design.nodes.get("api")?.settings).toMatchObject({
      concurrency: 10,
      minInstances: 2,
      maxInstances: 100,
      targetUtilization: 0.35,
    });
    expect(unread).toBe("api: max-scale");
  });

  test("lists a resource once by its name, and no size of a client", () => {
    const disk = { "ephemeral-storage": "1Gi" };
    const api = workload("api", { resources: { limits: { cpu: 1, ...disk }, requests: disk } });
    const client = workload("loadgenerator", { resources, ...env({ API_URL: "http://api" }) });
    expect(analyze(api, service("api"), client).unread).toBe("api: ephemeral-storage");
  });

  test("lists the limits that it doesn't read, and no others", () => {
    const { graph } = read(
      workload(
        "api",
        { resources: { limits: { cpu: 1, "nvidia.com/gpu": 1 } } },
        { replicas: 2, revisionHistoryLimit: 3 },
      ),
      hpa({
        metrics: [{ resource: cpu }, { resource: { name: "memory" } }],
        behavior: { scaleUp: { selectPolicy: "Min" } },
      }),
      withSpec("ResourceQuota", { hard: { pods: 5 } }),
      workload("proxy", {}, { kind: "DaemonSet" }),
      resource(
        "Kafka",
        "events",
        { spec: { kafka: { replicas: 3, resources }, zookeeper: { replicas: 3 } } },
        "kafka.strimzi.io/v1",
      ),
    );
    expect(graph.components.map(({ unread }) => unread?.map(({ attribute }) => attribute))).toEqual([
      [
        "nvidia.com/gpu",
        "HorizontalPodAutoscaler metrics.memory",
        "HorizontalPodAutoscaler behavior",
        "ResourceQuota r hard",
      ],
      ["instances"],
      ["zookeeper.replicas"],
    ]);
  });
});

test.each([
  [{ ...ingress("next"), spec: { ...ingress("next").spec, ingressClassName: "nginx-internal" } }, ingress("shop")],
  [
    {
      ...service("lb", "next", { type: "LoadBalancer" }),
      metadata: { name: "lb", annotations: { "networking.gke.io/load-balancer-type": "Internal" } },
    },
    service("outside", "shop", { type: "LoadBalancer" }),
  ],
])("an internal $kind gets traffic only without a public one", (internal, open) => {
  expect(analyze(...apps, internal).node("next")?.arrivalsPerSecond).toBeCloseTo(2000);
  expect(analyze(...apps, internal, open).node("shop")?.arrivalsPerSecond).toBeCloseTo(2000);
});

test("reads the options that an operator passes to its product", () => {
  const config = { "num.partitions": 24, "log.retention.hours": 72, "default.replication.factor": 2 };
  const parameters = { max_connections: "300", shared_buffers: "1GB" };
  const { design, unread } = analyze(
    ...caller,
    resource("Kafka", "log", { spec: { kafka: { replicas: 3, config } } }, "kafka.strimzi.io/v1beta2"),
    resource("Cluster", "db", { spec: { postgresql: { parameters } } }, "postgresql.cnpg.io/v1"),
  );
  expect(design.nodes.get("log")?.settings).toMatchObject({ partitions: 24, retentionHours: 72, messageCopies: 2 });
  expect(design.nodes.get("db")?.settings).toMatchObject({ maxConnections: 300 });
  expect(unread).toBe("db: shared_buffers");
});

test("follows an issuer URL only to an identity provider, and guesses no route to a consumer without a port", () => {
  const [ports, broker] = [[{ containerPort: 80 }], { KAFKA_BROKERS: "kafka:9092" }];
  const { connections } = read(
    ...app("api-gateway", { ports }),
    ...app("shop", { ports, ...env({ ...broker, OIDC_ISSUER_URI: "http://sso/realms/a", JWT_ISSUER: "http://next" }) }),
    ...app("next", { ports, ...env(broker) }),
    ...app("sso", { ports, image: "keycloak/keycloak" }),
    ...app("kafka", { image: "apache/kafka" }),
    workload("reefers", env(broker)),
  ).graph;
  const calls = connections.map(({ key }) => key.replaceAll("default/", "")).filter((key) => !key.endsWith("kafka"));
  expect(calls).toEqual(["shop>sso", "api-gateway>shop", "api-gateway>next"]);
});
