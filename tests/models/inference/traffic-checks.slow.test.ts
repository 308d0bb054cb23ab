import { describe, expect, it } from "vitest";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { formatTrafficWarnings, trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { checkTraffic } from "#src/analysis/inference/check-traffic.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { callRates, idleReport } from "../../support/call-rates.ts";
import { sketchFrom } from "../../support/sketches.ts";

const both = "users reads 90/s writes 10/s";
const open = (text: string): Design => sketchFrom(text.replaceAll("; ", "\n"));
const warningsOf = (design: Design) => trafficWarnings(design).filter(({ level }) => level === "warning");
const latenciesOf = (text: string) => idleReport(open(text)).journeys.map(({ latencyMs }) => latencyMs.p50?.toFixed(1));

describe("a plausible reading", () => {
  it.each<[text: string, connection: string, rate: number]>([
    [`${both} <-> lb; api <-> lb; mysql <-> api`, "api-to-mysql", 100],
    ["partners 500/s -> lb -> api: POST /orders; api -> mysql, kafka", "api-to-kafka", 500],
    [`${both} -> api -> mysql => replica; api -> queue -> worker -> replica`, "worker-to-replica", 10],
    [`${both} -> api -> mysql => replica; cron writes 2/s -> replica`, "cron-to-replica", 2],
    [`${both} -> api -> mysql => replica; cron writes 2/s -> replica, mysql`, "cron-to-replica", 2],
    [`${both} -> api -> mysql => replica; cron writes 2/s -> replica, mysql`, "cron-to-mysql", 2],
    [`${both} -> lb -> api: POST /orders`, "load-balancer-to-api", 100],
    ["apps 100/s -> api: send event; api -> redis, kafka", "api-to-kafka", 100],
    ["apps 100 events/s -> api -> mysql, kafka", "api-to-kafka", 100],
    ["apps 100/s -> api -> kafka; api -> redis: rate limit", "api-to-kafka", 100],
    ["card network 80 tps -> api -> fraud check, mysql", "api-to-fraud-check", 80],
    ["users 50/s -> api -> mysql, kafka; analysts 9/s -> reports -> mysql", "api-to-kafka", 5],
    ["users 100/s -> api -> mysql; api -> stripe: 5%", "api-to-stripe", 5],
    [`${both} -> api -> mysql; api ~> step functions: start workflow`, "api-to-step-functions", 10],
    ["users 100/s -> api -> mysql: 3 queries", "api-to-mysql", 300],
    ["users 100/s -> api -> mysql: 2 reads", "api-to-mysql", 200],
    ["users writes 100/s -> api -> kafka -> ocr worker -> s3", "ocr-worker-to-amazon-s3", 100],
    ["users 100/s -> api -> mysql; api -> review: 1 in 1000", "api-to-review", 0.1],
    ["users 100/s -> api -> mysql; api -> review: .5%", "api-to-review", 0.5],
    ["users 100/s -> api -> review: 1 in 5 minutes", "api-to-review", 100],
    ["users 1000/s -> api x6 -> mysql: refresh every 30s", "api-to-mysql", 0.2],
    ["users 1000/s -> api -> models: load model at startup", "api-to-models", 0.00001],
    ["sensors 1000/s -> api -> mysql: update position every 4s", "api-to-mysql", 1000],
    ["sensors 1000/s -> nats -> alert rules -> pagerduty", "nats-to-alert-rules", 1000],
    ["sensors 1000/s -> nats -> alert rules -> twilio", "alert-rules-to-twilio", 1],
    ["users writes 30/s -> api ~> sqs: 20%; sqs -> alert worker -> twilio", "alert-worker-to-twilio", 6],
    ["sensors 1000/s -> rabbitmq -> alert worker -> twilio", "alert-worker-to-twilio", 1000],
    [`${both} -> api -> rabbitmq -> dispatcher, notifier`, "rabbitmq-to-notifier", 10],
    ["users 100/s -> api -> mysql; api -> matching: 4%; matching -> redis; matching -> fcm: x3", "matching-to-fcm", 12],
    [`${both} -> api -> mysql; api ~> audit queue: every chart access`, "api-to-audit-queue", 100],
    ["sensors 1000/s -> kafka -> flink -> redis", "flink-to-redis", 1000],
    ["sensors 1000/s -> api -> sqs -> alert rules -> twilio", "alert-rules-to-twilio", 1],
    [`${both} -> api -> redis: enqueue job; redis -> sidekiq -> sendgrid`, "sidekiq-to-sendgrid", 10],
    [`${both} -> api -> redis: enqueue job; sidekiq reads from redis; sidekiq -> sendgrid`, "sidekiq-to-sendgrid", 10],
    ["users 500/s -> web (web server), streaming (service)", "users-to-web", 250],
    ["users 500/s -> shop -> catalogservice, paymentservice", "shop-to-paymentservice", 50],
    [`${both} -> api -> queue: order placed; queue -> worker 1, worker 2`, "queue-to-worker-1", 5],
    [`${both} -> api -> rabbitmq -> dispatcher 30%, notifier 70%`, "rabbitmq-to-notifier", 7],
    [`${both} -> envoy -> api, etcd`, "envoy-to-api", 100],
    [`${both} -> api -> kafka -> projector -> read db`, "projector-to-read-db", 10],
    ["sensors 100/s -> worker -> redis 90% -> mysql", "redis-to-mysql", 10],
    ["sensors 100/s -> worker -> redis 90%, mysql, kafka", "worker-to-mysql", 10],
    ["sensors 100/s -> worker -> redis 90%, mysql", "worker-to-mysql", 100],
    ["sensors 100/s -> worker -> redis 90%, geocoder: on miss", "worker-to-geocoder", 10],
    ["users 100/s -> api -> redis 90%, geocoder", "api-to-geocoder", 10],
    ["users 30/s, partners 70/s -> gateway -> user api, trip api", "gateway-to-trip-api", 50],
    [`${both} -> gateway -> menu api, stock api, cart api: POST /items`, "gateway-to-cart-api", 10],
    ["users 100/s -> gateway -> votes 60%, polls 40%; votes -> kafka; polls -> mysql", "votes-to-kafka", 60],
    ["users 100/s -> api -> validator, kafka", "api-to-kafka", 100],
    ["users 100/s -> api -> redis, kafka", "api-to-kafka", 10],
    ["terminals 100/s -> api -> mysql -> kafka", "mysql-to-kafka", 100],
    [`${both} -> api -> mysql, kafka: every request`, "api-to-kafka", 100],
    [`${both} -> api -> mysql; api ~> worker`, "api-to-worker", 10],
    ["users 100/s -> lb -> keycloak: POST /token", "load-balancer-to-keycloak", 100],
    ["users 100/s -> api -> pinecone, openai, mysql: save chat", "api-to-mysql", 100],
    ["sensors 1000/s -> api x36 -> models: load weights hourly", "api-to-models", 0.01],
    [
      "sensors 9/s -> kafka -> worker -> influxdb; users reads 40/s -> billing api -> influxdb",
      "billing-api-to-influxdb",
      40,
    ],
    ["cron writes 6/min -> loader -> clickhouse", "loader-to-clickhouse", 0.1],
  ])("of %s gives %s %d req/s", (text, connection, rate) => {
    const design = open(text);
    expect(callRates(design)).toMatchObject({ [connection]: rate });
    expect(warningsOf(design)).toEqual([]);
  });

  it.each([
    ["a change stream", "api -> dynamodb", "dynamodb -> dynamodb streams -> lambda"],
    ["a job in Redis", "api -> redis -> sidekiq", "sidekiq -> sendgrid"],
    ["a background job", "api -> mysql", "api -> export job"],
    ["a remote replica", "api; us-east-1 { api -> mysql }", "eu-west-1 { replica }; mysql => replica"],
  ])("adds no latency for %s", (_, request, addition) => {
    expect(latenciesOf(`${both} -> ${request}; ${addition}`)).toEqual(latenciesOf(`${both} -> ${request}`));
  });

  it("guesses no cache miss if only writes arrive", () => {
    const design = open("users writes 9/s -> api -> redis, mysql");
    expect(listGuesses(design, idleReport(design)).flatMap(({ rules }) => rules)).not.toContain("cache-miss");
  });
});

function withoutEdgeGuesses(design: Design): Design {
  const edges = [...design.edges].map(
    ([id, edge]) => [id, { ...edge, settings: userSettings(edge), guessed: {} }] as const,
  );
  return { ...design, edges: new Map(edges) };
}

describe("traffic warnings", () => {
  it.each<[check: string, text: string, change?: (design: Design) => Design]>([
    ["client-rate", `${both} -> menu, cart`, withoutEdgeGuesses],
    ["dead-end", `${both} -> lb -> api: on write`],
    ["percentages", `${both} -> gateway -> projects 70%, search 10%`],
    ["percentages", `${both} -> nginx -> projects 70%, search 60%`],
    ["write-behind", `${both} -> api -> redis (strategy: write-behind), postgres`],
    ["unreached", `${both} -> api; mysql -> api`],
    ["unreached", `${both} -> api -> kafka; worker -> mysql`],
    ["dead-end", `${both} -> lb; api -> mysql`],
    ["reversed-consumer", `${both} -> api -> kafka; worker -> kafka`],
    ["split-events", `${both} -> api -> order events (queue) -> dispatch worker, notification worker`],
    ["split-events", `${both} -> api -> queue -> dispatch worker, notification worker`],
    ["unread-replica", `${both} -> api -> mysql => replica; cron writes 2/s -> replica`, withoutEdgeGuesses],
    ["waits-for-background", `${both} -> api -> mysql -> audit service`, withoutEdgeGuesses],
    [
      "remote-reads",
      `us-east-1 { api -> mysql }; eu-west-1 { shop, replica }; mysql => replica; ${both} -> shop -> mysql`,
    ],
  ])("reports %s once, and its fix removes it", (check, text, change = (design) => design) => {
    const design = change(open(text));
    const warnings = warningsOf(design);
    expect(warnings).toMatchObject([{ check }]);
    const fixed = warnings[0]?.apply?.(design);
    expect(fixed?.ok && warningsOf(fixed.value)).toEqual([]);
    expect(fixed?.ok && warningsOf(inferTraffic(fixed.value))).toEqual([]);
  });

  it("keeps the broker's product and disks, and the workers' speed, if it changes a queue to pub/sub", () => {
    const design = open(
      `${both} -> api -> order events (rabbitmq, 50 GB disk) x3 -> dispatch worker, billing worker; dispatch worker -> mysql`,
    );
    const fixed = warningsOf(design)
      .find(({ check }) => check === "split-events")
      ?.apply?.(design);
    const after = fixed?.ok ? inferTraffic(fixed.value) : expect.unreachable();
    const factsOf = ({ nodes }: Design) => [
      nodes.get("order-events")?.product,
      nodes.get("order-events")?.settings?.["diskBytes"],
      ...["dispatch-worker", "billing-worker"].map((id) => nodes.get(id)?.settings?.["productId"] ?? ""),
    ];
    expect(after.nodes.get("order-events")?.kind).toBe("pub-sub");
    expect(factsOf(design)).toEqual(["RabbitMQ", 50e9, "io-bound", ""]);
    expect(factsOf(after)).toEqual(factsOf(design));
  });

  it("doesn't offer pub/sub if copies of a service would each get every event", () => {
    const design = open(`${both} -> api -> queue: order placed; queue -> mailer 1, mailer 2, indexer`);
    expect(warningsOf(design)).toMatchObject([{ check: "split-events", fix: "Give each service its own queue" }]);
  });

  it("names only the first idle component, and hints at unwritten data", () => {
    expect(formatTrafficWarnings(open("users reads 9/s -> api -> mysql -> kafka -> worker"))).toEqual([
      "Traffic warning: No traffic reaches Kafka, because MySQL has no changes to send. Add a write journey.",
      "Traffic hint: Nothing writes to MySQL. To include the load of writes, add a write journey.",
    ]);
  });

  it("leaves a missing consumer to the risk list", () => {
    const design = open(`${both} -> api -> kafka`);
    expect(checkTraffic(design).map(({ check }) => check)).toEqual(["unconsumed"]);
    expect(trafficWarnings(design)).toEqual([]);
  });
});
