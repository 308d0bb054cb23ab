import { expect, test } from "vitest";
import { removeCredentials } from "./remove-credentials.ts";

test.each([
  ["postgres://app:pw@db:5432/shop", "postgres://db:5432/shop"],
  ["GET /maps?key=abc&zoom=2", "GET /maps?key=…&zoom=2"],
  ["Server=db;Password=abc;Pooling=true", "Server=db;Password=…;Pooling=true"],
  ["postgres://app:a/b@db/shop", "postgres://db/shop"],
  ["postgres://app:a@b@db/shop", "postgres://db/shop"],
  ["https://abc123@git.example/shop", "https://git.example/shop"],
  ["app:pw@tcp(db:3306)/shop", "tcp(db:3306)/shop"],
  ["/a?X-Amz-Credential=abc&X-Amz-Signature=def", "/a?X-Amz-Credential=…&X-Amz-Signature=…"],
  ["Authorization: Basic YXBwOnB3", "Authorization: Basic …"],
  ["https://hooks.slack.com/services/T0/B0/abc", "https://hooks.slack.com/services/…"],
  ["Stripe (sk_live_notarealkey)", "Stripe (sk_live_…)"],
  ["API key: a1b2c3d4", "API key: …"],
])("removes the credential from %j", (text, expected) => {
  expect(removeCredentials(text)).toBe(expected);
});

test.each([
  "Shard key = user_id",
  "tokens=100, token_ttl=3600",
  "Reset password: sends an email",
  "Authorization: Bearer token",
  "GET /verify?token={token}",
  "shop/auth-token:v1.2.3",
  "http://registry:4873/@shop/ui",
  "http://api:{port}/users/@me",
  "https://shop.example?to=me@shop.example",
  "abfss://logs@shop.dfs.core.windows.net",
  "Authorization: Basic authentication",
  "sk_live_xxx",
  "password: varchar(255)",
])("keeps %j, which has no credential", (text) => {
  expect(removeCredentials(text)).toBe(text);
});
