export const secrets = ["hunter2-db", "sk_live_51Hx9", "env-file-token"] as const;

export const compose = `services:
  proxy:
    image: nginx:1.27
    ports: ["443:443"]
    depends_on: [api]
  api:
    image: node:22
    deploy:
      replicas: 4
    depends_on:
      - cache
      - db
      - broker
    environment:
      DATABASE_URL: postgres://shop:${secrets[0]}@db:5432/shop
      STRIPE_KEY: ${secrets[1]}
  indexer:
    image: python:3.13
    command: celery -A shop worker
    deploy:
      replicas: 2
    depends_on: [broker, search]
  cache:
    image: redis:7
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: ${secrets[0]}
  broker:
    image: rabbitmq:4
  search:
    image: elasticsearch:8
  migrate:
    image: flyway/flyway:10
    command: migrate
    depends_on: [db]
  adminer:
    image: adminer
    depends_on: [db]
  mailpit:
    image: axllent/mailpit
    profiles: [dev]
`;

/** Jaeger's JSON for 200 requests, 100 ms apart, in which proxy calls api and api calls db. */
export const traces: string = JSON.stringify(
  {
    data: Array.from({ length: 200 }, (_, index) => {
      const traceID = `a${index}`;
      const span = (spanID: string, parent: string | null, processID: string, from: number, tags: object) => ({
        traceID,
        spanID,
        processID,
        operationName: "GET /orders",
        references: parent === null ? [] : [{ refType: "CHILD_OF", traceID, spanID: parent }],
        startTime: 1_700_000_000_000_000 + index * 100_000 + from,
        duration: 20_000 - 2 * from,
        tags: Object.entries(tags).map(([key, value]) => ({ key, type: "string", value })),
      });
      return {
        traceID,
        processes: { p1: { serviceName: "proxy", tags: [] }, p2: { serviceName: "api", tags: [] } },
        spans: [
          span("1", null, "p1", 0, { "span.kind": "server", "http.method": "GET" }),
          span("2", "1", "p1", 500, { "span.kind": "client" }),
          span("3", "2", "p2", 1000, { "span.kind": "server" }),
          span("4", "3", "p2", 8000, { "span.kind": "client", "db.system": "postgresql", "peer.service": "db" }),
        ],
      };
    }),
  },
  null,
  1,
);
