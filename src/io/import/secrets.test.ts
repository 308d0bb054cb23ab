import { expect, test } from "vitest";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFiles } from "../open-file.ts";
import { summarizeImport } from "./summarize-import.ts";

type Files = Readonly<Record<string, string>>;

/** Every made-up secret starts with "hunter" and has its own number, so a failure shows which one leaked. */
const secretPattern = /hunter\d+|aHVudGVy/gi;

const compose = `x-common: &common
  SESSION: hunter1
services:
  proxy:
    image: traefik:v3
    ports: ["443:443"]
    command: ["--providers.redis.password=hunter2", "--providers.redis.endpoints=cache:6379"]
    labels:
      - "traefik.http.middlewares.admin.basicauth.users=admin:hunter3"
      - traefik.http.middlewares.key.headers.customrequestheaders.X-Access=hunter4
  api:
    build:
      context: https://deploy:hunter5@git.example/shop.git
      args: [NPM=hunter6]
    env_file: [.env, config/api.vars]
    labels:
      ofelia.job-exec.dump.command: mysqldump -uroot -phunter7 shop
    environment:
      <<: *common
      DATABASE_URL: postgres://app:hunter8@db:5432/shop
      ORDERS_URL: mongodb+srv://app:hunter9@orders.ab1cd.mongodb.net/orders?authSource=admin
      SENTRY_DSN: https://hunter10@o1.ingest.sentry.io/2
      SLACK_URL: https://hooks.slack.com/services/T0/B0/hunter11
      REPORTS: Server=reports.example;User Id=sa;Password=hunter12
      MYSQL_ADDR: app:hunter13@tcp(legacy.example:3306)/shop
      DB_PASSWORD: \${DB_PASSWORD:-hunter14}
      TLS: |
        -----BEGIN KEY-----
        hunter15
      REDIS_URL: redis://:hunter16/a#b@cache:6379
      ORACLE_URL: jdbc:oracle:thin:app/hunter17@erp.example:1521/erp
    post_start:
      - command: ./login hunter18
    logging:
      driver: loki
      options:
        loki-url: https://1:hunter19@logs.example/push
  cache:
    image: redis:7
    command: >
      redis-server
      --requirepass hunter20
    # command: redis-server --requirepass hunter21
    healthcheck: { test: [CMD, redis-cli, -a, hunter22, ping] }
  db:
    image: postgres:16 # log in with postgres / password hunter23
    configs: [init]
  # admin:
  #   environment:
  #     - LOGIN=hunter24
  #   command:
  #     - --requirepass
  #     - hunter25
configs:
  init:
    content: |
      CREATE USER app PASSWORD 'hunter26';
volumes:
  share:
    driver_opts:
      o: username=app,password=hunter27
`;

const kubernetes = `apiVersion: v1
kind: Secret
metadata:
  name: api
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"data":{"login":"aHVudGVyMQ=="}}
data:
  login: aHVudGVyMQ==
stringData:
  DATABASE_URL: postgres://app:hunter2@hunter3.example/shop
  name: hunter4
---
apiVersion: v1
kind: ConfigMap
metadata: { name: api }
data:
  application.yaml: |
    datasource:
      url: jdbc:postgresql://db:5432/shop?password=hunter5
  users.txt: "admin hunter6"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
  annotations: { example.com/hook: "https://hooks.example/hunter7" }
spec:
  template:
    metadata: { labels: { app: api } }
    spec:
      containers:
      - args:
        - --login
        - hunter8
        name: api
        image: shop/api:1
        envFrom: [{ secretRef: { name: api } }, { configMapRef: { name: api } }]
        env:
        - name: STRIPE_KEY
          value: hunter9
        - { name: BROKER_URL, value: "amqp://app:hunter10@mq.example" }
        - name: SETTINGS
          value: >-
            hunter11
        readinessProbe:
          httpGet:
            path: /ready?access=hunter12
            httpHeaders:
            - name: Authorization
              value: Basic hunter13
        lifecycle:
          preStop: { exec: { command: [logout, hunter14] } }
`;

const resource = (type: string, values: object) => ({
  address: `${type}.shop`,
  mode: "managed",
  type,
  name: "shop",
  values,
});
const terraform = {
  format_version: "1.0",
  terraform_version: "1.9.0",
  values: {
    outputs: {
      url: { sensitive: true, value: "postgres://app:hunter1@db.example" },
      login: { value: { address: "x", password: "hunter2" } },
    },
    root_module: {
      resources: [
        resource("aws_db_instance", {
          engine: "postgres",
          address: "db.example",
          password: "hunter3",
          tags: { Login: "hunter4" },
        }),
        resource("aws_instance", { instance_type: "t3.small", user_data: "psql postgres://app:hunter5@db.example" }),
        resource("aws_lambda_function", { environment: [{ variables: { DB: "db.example", KEY: "hunter6" } }] }),
        resource("aws_ecs_task_definition", {
          container_definitions: '[{"environment":[{"name":"A","value":"hunter7"}]}]',
        }),
        resource("aws_ssm_parameter", { type: "SecureString", value: "hunter8" }),
        resource("aws_sns_topic_subscription", {
          protocol: "https",
          endpoint: "https://app:hunter9@hooks.example/hunter10",
        }),
      ],
    },
  },
};

const span = (id: number, kind: number, name: string, attributes: Files) => ({
  traceId: "01",
  spanId: `0${id}`,
  ...(id > 1 && { parentSpanId: "01" }),
  kind,
  name,
  startTimeUnixNano: `${id}000000`,
  endTimeUnixNano: `${id === 1 ? 20 : id + 1}000000`,
  status: { code: 2, message: "login failed for hunter1" },
  attributes: Object.entries(attributes).map(([key, stringValue]) => ({ key, value: { stringValue } })),
});
const traces = {
  resourceSpans: [
    {
      resource: { attributes: [{ key: "service.name", value: { stringValue: "api" } }] },
      scopeSpans: [
        {
          spans: [
            span(1, 2, "GET /orders?token=hunter2", {
              "url.full": "https://shop.example/orders?token=hunter3",
              "http.request.header.cookie": "hunter4",
            }),
            span(2, 3, "ALTER USER app PASSWORD 'hunter5'", {
              "db.system": "postgresql",
              "db.statement": "ALTER USER app PASSWORD 'hunter6'",
              "db.connection_string": "postgres://app:hunter7@db/shop",
            }),
            span(3, 3, "AUTH hunter8", { "db.system": "redis", "server.address": "redis://:hunter9@cache:6379" }),
            span(4, 3, "POST", {
              "http.method": "POST",
              "http.url": "https://app:hunter10@pay.example/hunter11?key=hunter12",
            }),
            span(5, 4, "publish", { "messaging.system": "rabbitmq", "messaging.url": "amqp://app:hunter13@mq" }),
            span(6, 3, "query", {
              "peer.address": "app:hunter14@tcp(legacy:3306)/shop",
              "peer.service": "mysql://app:hunter15@legacy",
            }),
          ],
        },
      ],
    },
  ],
};

/** Authors of diagrams paste connection strings into labels. */
const [name, label, note] = [
  "postgres://app:hunter1@db",
  "GET /orders?api_key=hunter2",
  "Login: admin, password: hunter3",
];

const drawio = `<mxfile><diagram name="Shop"><mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>
<mxCell id="a" value="API" vertex="1" parent="1"><mxGeometry width="120" height="60" as="geometry"/></mxCell>
<mxCell id="b" value="${name}" vertex="1" parent="1"><mxGeometry x="300" width="120" height="60" as="geometry"/></mxCell>
<mxCell id="c" value="${label}" edge="1" source="a" target="b" parent="1"/>
<mxCell id="d" value="${note}" style="shape=note" vertex="1" parent="1"><mxGeometry y="300" width="120" height="60" as="geometry"/></mxCell>
</root></mxGraphModel></diagram></mxfile>`;

const box = { y: 0, width: 120, height: 60 };
const excalidraw = {
  type: "excalidraw",
  elements: [
    ...["API", name].flatMap((text, index) => [
      { ...box, id: `box${index}`, type: "rectangle", x: 300 * index },
      { ...box, id: `text${index}`, type: "text", x: 300 * index, containerId: `box${index}`, text },
    ]),
    {
      ...box,
      id: "arrow",
      type: "arrow",
      x: 120,
      points: [
        [0, 30],
        [180, 30],
      ],
      startBinding: { elementId: "box0" },
      endBinding: { elementId: "box1" },
    },
    { ...box, id: "label", type: "text", x: 150, containerId: "arrow", text: label },
    { ...box, id: "note", type: "text", x: 0, y: 300, text: note },
  ],
};

const readable: readonly Files[] = [
  {
    "compose.yaml": compose,
    ".env":
      'DB_PASSWORD=hunter30\nexport login="a\nhunter31"\n# old: hunter32\nSMTP_URL=smtp://me@shop.example:hunter33@smtp.example:587\n',
    "config/api.vars": "login=hunter34\n# was hunter35\n",
  },
  { "shop.yaml": kubernetes },
  { "state.json": JSON.stringify(terraform, null, 2) },
  { "traces.json": JSON.stringify(traces, null, 2) },
  { "shop.drawio": drawio },
  { "shop.excalidraw": JSON.stringify(excalidraw, null, 2) },
  { "shop.mmd": `flowchart LR\n  api -->|"${label}"| db["${name}"]\n  api --> admin["${note}"]\n` },
  { "link.mmd": 'flowchart LR\n  api --> db["app:hunter1@tcp(db)"]\n  click api "https://hunter2@git.example/api"\n' },
  {
    "login.mmd": `sequenceDiagram\n  Browser->>API: ${label}\n  API->>DB: ${name}\n  API->>Auth: Authorization: Bearer hunter4\n  Note over API: ${note}\n`,
  },
  {
    "shop.puml": `@startuml\n!include https://git.example/a.puml?token=hunter4\ncomponent API\ndatabase "${name}"\nAPI --> "${name}" : ${label}\nnote left of API : ${note}\n@enduml\n`,
  },
  { "shop.d2": `direction: right\napi -> "${name}": "${label}"\napi.tooltip: "${note}"\n` },
  {
    "shop.dsl": `workspace {\n  model {\n    api = softwareSystem "API" "${note}"\n    db = softwareSystem "${name}" {\n      properties {\n        "password" "hunter4"\n      }\n    }\n    api -> db "${label}"\n  }\n}\n`,
  },
];

const service = "services:\n  db:\n    image: postgres\n    environment:\n      PASSWORD: ";
const broken: readonly Files[] = [
  ...['"hunter1', "*hunter1", "@hunter1", "hunter1: a", '"\\hunter1"', "|hunter1"].map((value) => ({
    "compose.yaml": `${service}${value}\n`,
  })),
  { "state.json": JSON.stringify(terraform).replace('"hunter3"', "hunter3") },
  { "traces.json": JSON.stringify(traces).replace('"hunter4"', '"a"hunter4"') },
  { "settings.json": '{ "password": hunter1 }' },
  { "settings.json": '{ "password": "a" "hunter1" }' },
  { ".env": "PASSWORD=hunter1\n" },
  { "main.tf": 'resource "aws_db_instance" "db" {\n  password = "hunter1\n}\n' },
  { "shop.drawio": drawio.replace("hunter1", '"hunter1') },
  { "shop.d2": `direction: right\na -> b\napi -> db: "${name}\n` },
];

function open(files: Files) {
  const input = Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
  return openFiles(input, { ratePerSecond: 100 });
}

const secretsIn = (text: string) => [...new Set(text.match(secretPattern))];
const named = (sets: readonly Files[]) => sets.map((files) => [Object.keys(files)[0], files] as const);

test.each(named(readable))("stores, shows, and logs no secret from %s", (_, files) => {
  const opened = open(files);
  if (!opened.ok || opened.value.imported === undefined) throw new Error(JSON.stringify(opened));
  const { design, notes, imported } = opened.value;
  const outputs = {
    design: printDesignFile(design),
    preview: JSON.stringify([imported.preview, imported.source.graph.pages, notes]),
    summary: summarizeImport(imported.source, imported.preview, design, Number.POSITIVE_INFINITY).join("\n"),
  };
  const leaks = Object.entries(outputs).flatMap(([output, text]) =>
    secretsIn(text).map((secret) => `${output}: ${secret}`),
  );
  expect(leaks.join(" ")).toBe("");
});

test.each(named(broken))("doesn't quote a secret in the error for %s (%#)", (_, files) => {
  const opened = open(files);
  expect(opened.ok).toBe(false);
  expect(secretsIn(JSON.stringify(opened))).toEqual([]);
});
