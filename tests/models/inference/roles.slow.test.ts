import { describe, expect, test } from "vitest";
import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { callRatesByTarget } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const ratesIn = (text: string) => callRatesByTarget(sketchFrom(text));

describe("a pass-through box changes no rate", () => {
  const shop = "users 500/s -> api -> postgres";
  /** The box goes where the @ is. */
  const sketches = [
    `${shop}; api -> @stripe`,
    `${shop}; api -> @stripe: 2%`,
    `${shop}; api -> @stripe: x2`,
    `${shop}; api -> @stripe: on read`,
    `${shop}; api -> @weather vendor: POST /report`,
    `${shop}; api -> @weather vendor: hourly`,
    `${shop}; api -> @twilio; api -> vonage`,
    `${shop}; api -> @twilio: 70%; api -> vonage`,
    `${shop}; api -> @pagerduty`,
    `${shop}; api -> @datadog`,
    `${shop}; api -> @vault`,
    `${shop}; api -> @kafka -> worker -> mysql`,
    `${shop}; api -> @clickhouse`,
    `${shop}; api -> @clickhouse: batch 10`,
    `${shop}; api -> @postgres replica`,
    `${shop}; api -> @payment service -> mysql`,
    `${shop}; api -> @auth -> session cache, users db`,
    `${shop}; admins writes 20/s -> api -> @stripe`,
    "users 500/s -> api -> @sqs -> worker -> mysql",
    "users 500/s -> api -> redis; api -> @postgres",
    "users 500/s -> api -> redis; api -> @postgres: 20%",
    "users 500/s -> api -> @redis; api -> postgres",
    "users 500/s -> api -> @session cache; api -> postgres",
    "users 500/s -> gateway -> api -> postgres; gateway -> @kafka -> worker",
    "users 500/s -> gateway -> api -> postgres; gateway -> @auth -> users db",
  ];
  const boxes = [
    "box (circuit-breaker)",
    "box (service-mesh-proxy)",
    "box (forward-proxy)",
    "box (reverse-proxy)",
    "box (load-balancer)",
    "box (firewall)",
    "box (connection-pooler)",
    "box (circuit-breaker) -> exit (nat-gateway)",
  ];

  test.each(sketches)("%s", (sketch) => {
    const direct = ratesIn(sketch.replace("@", ""));
    for (const box of boxes) expect(ratesIn(sketch.replace("@", `${box} -> `)), box).toMatchObject(direct);
  });

  test("the box gets only the requests for its target, and still sends its telemetry", () => {
    const rates = ratesIn(`${shop}; api -> circuit breaker -> stripe, datadog`);
    expect(rates).toMatchObject({ "Circuit breaker": 50, Stripe: 50, Datadog: 0.5 });
  });

  test("a shared box gets each caller's own share", () => {
    const rates = ratesIn(`${shop}; api -> circuit breaker -> stripe; cron writes 7/s -> biller -> circuit breaker`);
    expect(rates["Stripe"]).toBe(57);
  });

  test("the cache behind a rate limiter holds counters, and saves no query", () => {
    expect(ratesIn(`${shop}; api -> rate limiter -> redis`)["PostgreSQL"]).toBe(500);
  });
});

describe("an auth check reads its store", () => {
  const stores = "Auth -> Session cache 95% hit, Users DB";

  test.each([
    "app writes 40/s -> Booking -> Auth",
    "app writes 40/s -> Booking -> Auth (service)",
    "app writes 40/s -> gateway -> Booking, Auth",
    "app writes 40/s -> gateway -> Booking; gateway -> Auth (service): always",
    'journey "Book": writes 40/s { app -> Booking -> Auth }',
    'Auth (service); journey "Book": writes 40/s { app -> Booking -> Auth }',
    'gateway -> Auth; journey "Book": writes 40/s { app -> gateway -> Booking }',
  ])("%s", (text) => {
    expect(ratesIn(`${text}\n${stores}`)).toMatchObject({ Auth: 40, "Session cache": 40, "Users DB": 2 });
  });

  test.each([
    "app writes 40/s -> gateway -> Auth",
    "app writes 40/s -> Booking -> Auth: sign up",
    "app writes 40/s -> Booking -> Auth (service): log in",
    'app writes 0.001/s -> gateway -> Booking, Auth; journey "Sign up": writes 40/s { app -> gateway -> Auth }',
  ])("but a request for the auth service can write: %s", (text) => {
    expect(ratesIn(`${text}\n${stores}`)["Users DB"]).toBe(40);
  });
});

describe("cache conditions", () => {
  const searchRate = (label: string) =>
    ratesIn(`users reads 150/s -> api -> elasticsearch; api -> redis: ${label}`)["Elasticsearch"];

  test.each(["count usage", "invalidate", "save cursor", "log views"])("no call depends on a miss of “%s”", (label) => {
    expect(searchRate(label)).toBe(150);
  });

  test.each(["get usage", "read/write", "write-through", "cache page views", "hot results"])(
    "“%s” is a lookup",
    (label) => {
      expect(searchRate(label)).toBe(30);
    },
  );

  test("a cache proxy's service discovery changes no miss", () => {
    const proxied = "users 1k/s -> api -> mcrouter -> memcached; api -> mysql: on miss";
    const design = sketchFrom(`${proxied}; mcrouter -> consul: service discovery`);
    expect(callRatesByTarget(design)).toMatchObject({ ...ratesIn(proxied), MySQL: 280 });
    expect(trafficWarnings(design)).toEqual([]);
  });

  test("without a cache, every request is a miss, with a warning", () => {
    const design = sketchFrom("users 1k/s -> api -> mysql: on miss");
    expect(callRatesByTarget(design)["MySQL"]).toBe(1000);
    expect(trafficWarnings(design)).toMatchObject([{ check: "miss-without-cache", nodes: ["api"] }]);
  });
});
