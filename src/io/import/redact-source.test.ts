import fc from "fast-check";
import { expect, test } from "vitest";
import { redactSource } from "./redact-source.ts";

test.each([
  "DB_PASSWORD: hunter2",
  "environment:\n  - ANYTHING=hunter2",
  "environment:\n  anything: hunter2",
  "environment: { anything: hunter2 }",
  'environment: ["A=hunter2"]',
  "environment:\n  URL: postgres://app:a/hunter2@db:5432/shop",
  "environment:\n  URL: https://hooks.example/T0/hunter2",
  `environment:\n  A: \${A:-hunter2}`,
  "environment:\n  # OLD=hunter2\n  A: |\n    one\n\n    hunter2",
  "x-defaults: &defaults\n  anything: hunter2",
  "command: redis-server --requirepass hunter2",
  "command:\n- --requirepass\n- hunter2",
  "healthcheck:\n  test: [CMD, mysqladmin, -phunter2]",
  "env:\n- value: hunter2\n  name: A",
  "- { name: A, value: hunter2 }",
  "kind: Secret\nstringData:\n  host: hunter2",
  "image: app # the password is hunter2",
  'api -> db: "postgres://app:hunter2@db"',
  '{"values":{"user_data":"a \\" hunter2"}}',
  `{"db.statement":"hunter2 ${"x".repeat(500)}"}`,
])("hides the secret in %j", (text) => {
  expect(redactSource(text)).not.toContain("hunter2");
});

test("hides every value in an .env file, also across lines", () => {
  expect(redactSource('a=hunter2\nB="one\nhunter2=\n"\nPORT=80', "app/.env")).toBe("a=•••\nB=•••\n•••\n•••\nPORT=80");
});

test("shows the structure and the hosts that explain a connection", () => {
  const text =
    "services:\n  auth:\n    image: node:22\n    environment:\n      DB_HOST: db\n    depends_on:\n      - db";
  expect(redactSource(text)).toBe(text);
  expect(redactSource("env:\n  URL: amqp://app:pw@broker:5672")).toBe("env:\n  URL: amqp://•••@broker:5672");
});

test("keeps every line in place", () => {
  const text = fc.string({ unit: fc.constantFrom("\n", " ", "env:", "A=", '"', "{", "---", "- ", "#", "\\", "token") });
  fc.assert(
    fc.property(text, (source) => redactSource(source).split("\n").length === source.split("\n").length),
    { seed: 31 },
  );
});

test.each([
  ["nginx.conf", "secure_link_secret hunter;\nproxy_set_header X-Key 4242;\nmap $a $b {\n hunter 1; }"],
  ["sites/default", "proxy_pass http://a:hunter@b; proxy_pass http://b/hunter; # server hunter"],
  ["a.conf.template", 'set $a "x; server hunter";\nadd_header A\n  hunter;'],
  ["haproxy.cfg", "server a b:80 cookie hunter\nuser a insecure-password 4242"],
  ["pgbouncer.ini", "[databases]\na = host=b user=hunter\npool_password = 4242"],
  ["redis.conf", "user a on >hunter\nrename-command CONFIG hunter"],
  ["puma.rb", "code = 4242\nlogin :hunter"],
  ["Dockerfile", "ENV A hunter\nRUN login \\\n hunter"],
  ["envoy.yaml", "match:\n  exact: hunter"],
])("hides unknown values in %s", (path, text) => {
  expect(redactSource(text, path)).not.toMatch(/hunter|4242/);
});

test("shows a configuration's limits and routes", () => {
  const text = "upstream app { server web:80 weight=3; }\nproxy_pass http://app;\nmaxmemory 1gb\nworkers = 4";
  expect(redactSource(text, "a.conf")).toBe(text);
});
