import { describe, expect, it } from "vitest";
import { suggestEntityName, suggestKeySpread } from "./suggest-data.ts";

describe("suggestEntityName", () => {
  it.each([
    ["Orders DB", "Order"],
    ["users-postgres", "User"],
    ["Session store", "Session"],
    ["productSearch", "Product"],
    ["Order items shard 2", "Order item"],
    ["Payments DB (MySQL)", "Payment"],
    ["Categories cache", "Category"],
    ["Redis", null],
    ["Amazon DynamoDB", null],
    ["Main database", null],
    ["Object storage", null],
    ["Read replica", null],
  ])("reads %s as %s", (name, entity) => expect(suggestEntityName(name)).toBe(entity));
});

describe("suggestKeySpread", () => {
  it.each([
    ["is_active", { spread: "few", values: 2 }],
    ["orderStatus", { spread: "few", values: 5 }],
    ["created_at", { spread: "time" }],
    ["user_id, created_at", { spread: "many" }],
    ["email", { spread: "many" }],
  ])("reads %s as %j", (field, spread) => expect(suggestKeySpread(field)).toEqual(spread));
});
