import { expect, test } from "vitest";
import { removeCredentials } from "./remove-credentials.ts";

test.each([
  ["postgres://app:pw@db:5432/shop", "postgres://db:5432/shop"],
  ["GET /maps?key=abc&zoom=2", "GET /maps?key=…&zoom=2"],
  ["Server=db;Password=abc;Pooling=true", "Server=db;Password=…;Pooling=true"],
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
  "password: varchar(255)",
])("keeps %j, which has no credential", (text) => {
  expect(removeCredentials(text)).toBe(text);
});
