import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { GraphResult } from "#src/io/import/graph-reader.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { read, resource, workload } from "#tests/support/io/manifests.ts";
import { readDeployment, tryRead } from "#tests/support/io/read-deployment.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { readGraph as readCompose } from "../compose/read-graph.ts";
import { readGraph as readKubernetes } from "../kubernetes/read-graph.ts";

const words = (text: string) => fc.constantFrom(...text.split(/\s+/));
const names = words("__proto__ constructor db redis worker nginx");
const keys =
  words(`__proto__ name image build command environment env envFrom value depends_on extends links ports labels
  networks deploy replicas selector template metadata spec containers volumes rules backend serviceName externalName
  scaleTargetRef triggers type data DB_HOST plimsoll.kind plimsoll.parent`);
const { value } = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    names,
    words("http://db:80 redis:6379 $A $(A) -1 1e999 0"),
    fc.constant(null),
    fc.array(tie("value"), { maxLength: 3 }),
    fc.dictionary(keys, tie("value"), { maxKeys: 5 }),
  ),
}));

function expectValid(result: GraphResult): void {
  if (!result.ok) {
    expect(result.problem.at?.line).toBeGreaterThan(0);
    return;
  }
  const { components, connections } = result.value;
  const defined = new Set(components.map(({ key }) => key));
  expect(defined.size).toBe(components.length);
  expect(connections.filter(({ source, target }) => !defined.has(source) || !defined.has(target))).toEqual([]);
}

test("any Compose structure gives a consistent graph or an error with a line", async () => {
  const services = fc.dictionary(names, fc.oneof(value, fc.dictionary(keys, value)), { minKeys: 1 });
  await fc.assert(fc.property(services, (all) => expectValid(tryRead(readCompose, JSON.stringify({ services: all })))));
});

test("any Kubernetes structure gives a consistent graph or an error with a line", async () => {
  const template = fc.record({ metadata: value, spec: fc.record({ containers: fc.array(value, { maxLength: 2 }) }) });
  const resource = fc.record({
    kind: words("Deployment StatefulSet Pod Service Ingress ConfigMap Secret ScaledObject HTTPRoute List"),
    metadata: fc.record({ name: names, namespace: names }, { requiredKeys: ["name"] }),
    spec: fc.oneof(value, fc.record({ template })),
  });
  await fc.assert(
    fc.property(fc.array(resource), (items) => expectValid(tryRead(readKubernetes, JSON.stringify(items)))),
  );
});

test("any sequence of YAML tokens gives a consistent graph or an error with a line", async () => {
  const syntax = words(
    `: : - ? , [ ] { } &a *a <<: !reset !override !!omap !!set !!binary !!timestamp | " ' # --- %YAML`,
  );
  const tokens = fc.array(fc.oneof(names, keys, syntax, fc.constantFrom("\n", "\n  ", "\n    ")), { maxLength: 12 });
  await fc.assert(
    fc.property(tokens, (body) => {
      for (const reader of [readCompose, readKubernetes])
        expectValid(tryRead(reader, `services:\n  a: ${body.join(" ")}`));
    }),
    { numRuns: bySize({ small: 125, full: 500 }) },
  );
});

test("any options give positive sizes, and keep a password out of the graph", async () => {
  const options =
    words(`gunicorn puma celery -w -c --threads=3 workers 2 0 -1 1e999 1:4 $A { } ; = upstream backend server
    db:80 weight=2 proxy_pass proxy_read_timeout timeout maxmemory weighted: --password=max_hunter2=1`);
  const text = fc
    .array(fc.oneof({ arbitrary: options, weight: 5 }, fc.constant("\n")), { size: "medium" })
    .map((all) => all.join(" "));
  await fc.assert(
    fc.property(names, text, text, (image, command, content) => {
      const services = { app: { image, command, configs: ["main"] }, db: { image: "postgres" } };
      const { graph, component } = readDeployment(
        readCompose,
        JSON.stringify({ services, configs: { main: { content } } }),
      );
      for (const size of Object.values(component("app")?.sizes ?? {})) expect(size).toBeGreaterThan(0);
      expect(JSON.stringify(graph)).not.toMatch(/hunter2|null/);
    }),
  );
});

test("any Dockerfile gives a graph that keeps its secrets out", async () => {
  const line = fc.tuple(
    words("FROM from CMD ENTRYPOINT ENV COPY #"),
    fc.array(words(`nginx a AS \\ [" ", "] gunicorn -w 2 /etc/nginx PASSWORD=hunter2`)),
  );
  await fc.assert(
    fc.property(fc.array(line), (lines) => {
      const text = `FROM python\n${lines.map((parts) => parts.flat().join(" ")).join("\n")}`;
      const { graph } = readDeployment(readCompose, { "compose.yaml": "services: {a: {build: .}}", Dockerfile: text });
      expect(JSON.stringify(graph)).not.toContain("hunter2");
    }),
  );
});

test("any route or scaling values give a design that keeps secrets out", async () => {
  const amount = words("0 1 50 101 999999999 -1 1e999 250m 2s hunter2");
  await fc.assert(
    fc.property(fc.array(amount, { minLength: 6, maxLength: 6 }), ([weight, timeout, attempts, cpu, count, period]) => {
      const route = ["a", "b"].map((host, index) => ({ destination: { host }, weight: index ? weight : count }));
      const routing = { hosts: ["a"], gateways: ["edge", "mesh"], http: [{ route, timeout, retries: { attempts } }] };
      const scaling = { scaleTargetRef: { name: "a" }, maxReplicas: count, targetCPUUtilizationPercentage: weight };
      const { graph } = read(
        workload("a", { resources: { limits: { cpu } }, readinessProbe: { periodSeconds: period } }),
        workload("b", { readinessProbe: { failureThreshold: count } }),
        workload("c", { env: [{ name: "A_URL", value: "http://a" }] }),
        resource("VirtualService", "v", { spec: routing }, "networking.istio.io/v1"),
        resource("HorizontalPodAutoscaler", "h", { spec: scaling }),
      );
      expect(JSON.stringify([graph, importGraph(graph).preview])).not.toContain("hunter2");
    }),
    { numRuns: bySize({ small: 6, full: 25 }) },
  );
});

const repeat = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => line(index)).join("\n");

test("variables that double each other stay small", () => {
  const env = `V0=ab\n${repeat(100, (index) => `V${index + 1}=$V${index}$V${index}`)}`;
  expect(tryRead(readCompose, { "compose.yaml": "services: {a: {command: $V100}}", ".env": env }).ok).toBe(true);
});

test("rejects a large file of variables that many services share", () => {
  const text = `services:\n${repeat(600, (index) => `  s${index}: {env_file: a.env}`)}`;
  const result = tryRead(readCompose, { "compose.yaml": text, "a.env": repeat(2000, (index) => `V${index}=1`) });
  expect(result).toMatchObject({ ok: false, problem: { message: expect.stringContaining("too large") } });
});
