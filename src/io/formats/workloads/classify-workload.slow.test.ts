import { describe, expect, test } from "vitest";
import { callRates } from "#tests/support/call-rates.ts";
import { graphOf, importGraph } from "#tests/support/io/import-graph.ts";
import { readDeployment } from "#tests/support/io/read-deployment.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import type { BuiltImport } from "../../import/build-import.ts";
import { readGraph } from "../compose/read-graph.ts";

const read = (...lines: readonly string[]) => readDeployment(readGraph, `services:\n  ${lines.join("\n  ")}\n`);
const build = (...lines: readonly string[]) => importGraph(read(...lines).graph, { ratePerSecond: 500 });
const guessedTypes = ({ preview }: BuiltImport) =>
  preview.guessed.flatMap(({ id }) => (id.startsWith("type:") ? [id.slice("type:".length)] : []));
const db = "db: {image: postgres}";

describe("commands", () => {
  test.each([
    ["gunicorn shop.wsgi --workers 2", "Gunicorn"],
    ["python manage.py migrate && /venv/bin/gunicorn -k uvicorn.workers.UvicornWorker app", "Uvicorn"],
    ["pip install uvicorn && flask --app shop run", "Flask"],
    ["bundle exec puma -C config/puma.rb", "Puma"],
    ["bin/rails s", "Ruby"],
    ["php-fpm8.3 -F", "PHP-FPM"],
    ["node server.js", "Node.js"],
    ["java -jar shop.jar", "Java"],
  ])("%s selects the preset of %s under any name", (command, product) => {
    const [first, ...others] = ["app", "web", "frontend", "redis-stats"].map((name) => {
      const built = importGraph(read(`${name}: {build: ., command: "${command}", depends_on: [db]}`, db).graph);
      const { kind, product, settings } = built.design.nodes.get(name) ?? {};
      return { kind, product, settings, guessed: guessedTypes(built) };
    });
    expect(first).toMatchObject({ product, settings: { productId: expect.any(String) }, guessed: [] });
    expect(others).toEqual([first, first, first]);
  });

  test.each(["image: nginx", "build: ., command: npx serve -s dist"])("a frontend with %s stays static", (fields) => {
    const node = build(
      `frontend: {${fields}, ports: [80], depends_on: [api, db]}`,
      "api: {build: .}",
      db,
    ).design.nodes.get("frontend");
    expect(node?.kind).toBe("web-server");
    expect(node?.settings?.["productId"]).not.toBe("application");
  });
});

describe("callers and targets", () => {
  test("a proxy's target serves requests and publishes", () => {
    const built = build(
      "nginx: {image: nginx, ports: [80], depends_on: [relay]}",
      "relay: {image: acme/relay, expose: [3000], depends_on: [kafka]}",
      "kafka: {image: apache/kafka}",
      "events-consumer: {image: acme/events, depends_on: [kafka, db]}",
      db,
    );
    const rates = callRates(built.design);
    expect(rates["relay-to-kafka"]).toBeGreaterThan(0);
    expect(rates).toMatchObject({ "nginx-to-relay": 500, "events-consumer-to-db": rates["relay-to-kafka"] });
    expect(guessedTypes(built)).toEqual(["relay", "events-consumer"]);
  });

  test.each(["postgres-schema", "imgproxy", "s3-api", "kafka-rest", "redis-stats", "resizer", "grafana-reports"])(
    "the image acme/%s is a service if it takes HTTP requests and calls a database",
    (image) => {
      const { design } = build(
        "api: {image: acme/api, ports: [8080], environment: [SCHEMA_URL=http://schema:8080]}",
        `schema: {image: acme/${image}, environment: [DATABASE_URL=postgres://db:5432/app]}`,
        db,
      );
      expect(design.nodes.get("schema")?.kind).toBe("service");
      expect(callRates(design)).toEqual({ "users-to-api": 500, "api-to-schema": 500, "schema-to-db": 500 });
    },
  );

  test.each([
    ["acme/postgres-tuned", "postgres://main/app", "relational-database"],
    ["acme/base", "redis://main", "cache"],
    ["acme/elasticsearch-icu", "http://main:9200", "search-index"],
    ["acme/rabbitmq-bridge", "http://main:7000", "service"],
    ["darthsim/imgproxy", "http://main:5001", "service"],
  ])("%s at %s is a %s", (image, url, kind) => {
    expect(read(`api: {build: ., environment: [MAIN_URL=${url}]}`, `main: {image: ${image}}`).kinds["main"]).toBe(kind);
  });

  test("a worker stays a consumer if a proxy only waits for it", () => {
    const { kinds, calls } = read(
      "nginx: {image: nginx, depends_on: [api, worker]}",
      "api: {build: .}",
      "worker: {build: .}",
    );
    expect([kinds["worker"], calls]).toEqual(["worker", ["nginx -> api"]]);
  });

  test("a self-hosted monitoring product is an application whose consumers share its messages", () => {
    const { design } = build(
      "web: {image: getsentry/sentry, ports: [9000], depends_on: [kafka, db]}",
      ...[..."abcd"].map(
        (name) => `${name}: {image: getsentry/sentry, command: run consumer, depends_on: [kafka, db]}`,
      ),
      "kafka: {image: apache/kafka}",
      db,
    );
    expect(callRates(design)).toMatchObject({ "web-to-db": 500, "web-to-kafka": 50, "kafka-to-a": 12.5 });
  });

  test("a frontend gets every backend that nothing else calls", () => {
    const names = ["accounts", "basket", "catalog", "orders"];
    const { calls } = read(
      "storefront: {build: ., ports: [80]}",
      ...names.map((name) => `${name}: {build: ., expose: [80]}`),
    );
    expect(calls).toEqual(names.map((name) => `storefront -> ${name}?`));
  });

  test("a diagram's connections outweigh a word in a label", () => {
    const graph = graphOf(
      { web: {}, lb: {}, "ECS Task": { fallbackKind: "service" }, "s3 api": {}, postgres: {} },
      ...["web > postgres", "web > lb", "lb > ECS Task", "ECS Task > s3 api", "s3 api > postgres"],
    );
    const { nodes } = importGraph(graph, { ratePerSecond: 500 }).design;
    expect(["web", "ecs-task", "s3-api"].map((id) => nodes.get(id)?.kind)).toEqual(["service", "service", "service"]);
  });

  test.each(["web -> postgres", "frontend -> redis", "web server -> kafka", "website -> postgres"])(
    "%s runs application code in a sketch",
    (text) => {
      const [, node] = sketchFrom(`users 500/s -> ${text}`).nodes.values();
      expect(node?.settings?.["productId"] ?? node?.kind).toMatch(/^(?:application|service)$/);
    },
  );
});

test("lists the types that depend on a word, and applies the user's choice", () => {
  const certain = ["Users", "Load balancer", "Orders API", "Orders DB", "Redis 2", "Job queue", "Events (Kafka)"];
  const graph = graphOf(
    Object.fromEntries([...certain, "relay", "Redis auth", "image proxy"].map((name) => [name, {}])),
  );
  const built = importGraph(graph, { answers: { "type:redis-auth": "cache" } });
  expect(guessedTypes(built)).toEqual(["relay", "redis-auth", "image-proxy"]);
  expect(built.design.nodes.get("redis-auth")?.kind).toBe("cache");
});

test.each([
  "payment-service",
  "payment-service-v2",
  "email-sender",
  "events-consumer",
  "session-cache",
  "redis-cart",
  "orders-db",
  "billing-backend",
])("%s means the same if it's joined or in camel case", (hyphenated) => {
  const camel = hyphenated.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  const [first, ...others] = [hyphenated, camel, camel.toLowerCase()].map((name) => {
    const { design } = build(`shop: {build: ., ports: [80], depends_on: [db, ${name}]}`, `${name}: {build: .}`, db);
    return [[...design.nodes.values()].map(({ kind }) => kind), Object.values(callRates(design))];
  });
  expect(others).toEqual([first, first]);
});

test.each([
  ["image: sonarqube, ports: [9000]", "Development tool"],
  ["build: ., command: yarn build:css", "Builds static assets"],
  ["build: ., command: npx tailwindcss -i a.css --watch", "Builds static assets"],
  ["build: ., command: yarn build:css && yarn start", undefined],
  ["build: ., command: yarn start & yarn watch:css", undefined],
])("skips %s only if it's a tool", (fields, reason) => {
  const { component } = readDeployment(readGraph, { "compose.yaml": `services: {shop: {${fields}}, ${db}}` });
  expect(component("shop")?.skipped).toBe(reason);
});

describe("Dockerfiles", () => {
  const stages = `FROM --platform=linux/amd64 python:3 AS base\r\nENV DB_HOST db\r\nCMD ["gunicorn", \\\r\n # Two cores\r\n "-w", "2"]
    FROM base AS jobs\nCMD celery worker\nFROM base`;
  test.each([
    ["build: .", { kind: "service", sizes: { workers: expect.anything() } }],
    ["build: {context: ., target: jobs}", { kind: "worker" }],
    ["build: ., command: celery beat", { kind: "task-scheduler" }],
    ["build: ., command: celery -A worker.celery beat", { kind: "task-scheduler" }],
    ["build: ., command: celery --app worker worker --beat", { kind: "worker" }],
    ["build: ., entrypoint: ./run", { hints: [] }],
  ])("%s selects the command and inherits variables", (fields, expected) => {
    const files = { "compose.yaml": `services: {shop: {${fields}}, ${db}}`, Dockerfile: stages };
    const { component, calls } = readDeployment(readGraph, files);
    expect(component("shop")).toMatchObject(expected);
    expect(calls).toEqual(["shop -> db"]);
  });

  test("a base image and a copied file give the routes, and auth_request precedes them", () => {
    const { graph } = readDeployment(readGraph, {
      "compose.yaml": `services: {door: {build: door, ports: [80]}, hall: {build: hall, environment: [VIRTUAL_HOST=a]},
        shop: {image: shop}, blog: {image: blog}, guard: {image: guard}}`,
      "door/Dockerfile": "FROM nginxproxy/nginx-proxy:1.7",
      "hall/Dockerfile": "FROM nginx\nCOPY routes /etc/nginx/conf.d/default.conf",
      "hall/routes": `auth_request /check;\nlocation / { proxy_pass http://shop; }
        location /blog { proxy_pass http://blog; }\nlocation = /check { proxy_pass http://guard; }`,
    });
    expect(graph.connections[1]?.target).toBe("services.guard");
    const rates = callRates(importGraph(graph, { ratePerSecond: 500 }).design);
    expect(rates).toMatchObject({ "door-to-hall": 500, "hall-to-guard": 500, "hall-to-shop": 250 });
  });
});

describe("incomplete evidence", () => {
  test.each([
    ["client-deployment: {image: acme/a}", "web-server"],
    ["bus-depl: {image: nats-streaming}", "pub-sub"],
    ["identity-service: {image: acme/a}", "service"],
    ["identity: {image: keycloak/keycloak}", "authentication-service"],
    ["crond: {image: acme/a}", "task-scheduler"],
    ["frontend: {image: acme/a, environment: [API_ADDR=api:80]}", "service"],
  ])("%s has the type %s", (line, kind) => {
    expect(Object.values(read(line, "api: {build: .}").kinds)[0]).toBe(kind);
  });

  test.each([
    ["SHOP_DATABASE_URL", db, ["api -> db?"]],
    ["REDIS_URL=redis://redis-service", "prod-redis: {image: redis}", ["api -> prod-redis?"]],
    ["DB_URL=postgres://orders-db", "users-db: {image: postgres}", ["api -> orders-db?"]],
    ["MONGO_URI", "blog: {build: .}", ["api -> MongoDB?"]],
    ["SHOP_WEB_URL", "shop-web: {build: .}", []],
  ])("resolves %s beside %s", (variable, other, expected) => {
    const { calls } = read(`api: {build: ., environment: ["${variable}"]}`, "users: {build: .}", other);
    expect(calls.filter((call) => call.startsWith("api"))).toEqual(expected);
  });

  test("a proxy and a backup don't use the application's shared variables", () => {
    const { calls, skipped } = read(
      "api: {image: shop, environment: &all {DB_HOST: db}}",
      "shop-nginx: {image: shop, ports: [80], environment: *all, depends_on: [api]}",
      "shop-backup: {image: shop, environment: *all}",
      db,
    );
    expect(calls.filter((call) => call.startsWith("shop-nginx"))).toEqual(["shop-nginx -> api"]);
    expect(skipped).toEqual({ "shop-backup": "Maintenance tool" });
  });

  test("a queue's name implies the broker, and its admin route gets no traffic", () => {
    const { design } = build(
      "traefik: {image: traefik, ports: [80]}",
      "gateway: {build: ., labels: [traefik.enable=true], environment: [AUTH_ADDR=auth:80]}",
      "auth: {build: ., environment: [MYSQL_HOST=sql.example.com]}",
      "mq: {image: rabbitmq, labels: [traefik.enable=true]}",
      "clips: {build: ., environment: [VIDEO_QUEUE=video]}",
    );
    expect(callRates(design)).toMatchObject({ "traefik-to-gateway": 500, "mq-to-clips": 50 });
  });

  test("a worker consumes only from its job queue", () => {
    const { design } = build(
      "api: {build: ., ports: [80], environment: &all {CELERY_BROKER_URL: 'redis://redis', KAFKA_BROKERS: kafka}}",
      "jobs: {build: ., command: celery worker, environment: *all}",
      "redis: {image: redis}",
      "kafka: {image: apache/kafka}",
    );
    expect([...design.edges.keys()].filter((id) => id.endsWith("to-jobs"))).toEqual(["redis-to-jobs"]);
  });
});

describe("indirect evidence", () => {
  const url = "environment: {DB_URL: 'postgres://u:p@HOST/x'}";

  test.each(["YOUR_DB_IP", "<host>", "{{ db }}", "__DB__", "changeme"])("%s names no component", (text) => {
    const { kinds } = read(`api: {build: ., environment: {DB_HOST: "${text}", QUEUE_URL: "${text}", S3_BUCKET: a}}`);
    expect(kinds).toEqual({
      api: "service",
      database: "relational-database",
      queue: "queue",
      "object storage": "object-storage",
    });
  });

  test("a gateway leaves the database to its backends", () => {
    const { calls } = read(`gateway: {build: ., depends_on: [a, b], ${url}}`, `a: {build: ., ${url}}`, "b: {build: .}");
    expect(calls).toEqual(["a -> PostgreSQL?", "gateway -> a", "gateway -> b"]);
  });

  test("a gateway with a database and no backend is the application", () => {
    expect(read(`gateway: {build: ., ${url}}`, "a: {build: .}", "b: {build: .}").kinds["gateway"]).toBe("service");
  });

  test("an NGINX image with only a database address is a placeholder", () => {
    expect(read("blue: {image: nginx, environment: {DB_HOST: db}}", db).kinds["blue"]).toBe("service");
  });

  test("finds a host after a driver", () => {
    const { calls } = read(
      "api: {build: ., environment: {FILES: 's3|blobs?region=eu'}}",
      "blobs: {image: minio/minio}",
    );
    expect(calls).toEqual(["api -> blobs"]);
  });
});

describe("gateway backends", () => {
  const gateway = "gateway: {image: acme/gateway, ports: [80], environment: {KEYCLOAK_HOST: keycloak}}";

  test("NGINX doesn't route to a database in its variables", () => {
    const shared = "environment: {DB_HOST: db}";
    const proxy = `gateway: {image: nginx, ports: [80], links: [api], ${shared}}`;
    expect(read(proxy, `api: {build: ., ${shared}}`, db).calls).toEqual(["api -> db", "gateway -> api"]);
  });

  test("identity providers, controllers, and agents aren't backends", () => {
    const images = ["keycloak/keycloak", "acme/orders", "eks/aws-load-balancer-controller", "grafana/alloy"];
    const { calls } = read(gateway, ...images.map((image) => `${image.split("/")[1]}: {image: ${image}}`));
    expect(calls).toEqual(["gateway -> keycloak", "gateway -> orders?"]);
  });
});
