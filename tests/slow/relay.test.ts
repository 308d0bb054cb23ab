import { describe, expect, it, onTestFinished } from "vitest";
import { hasRelay } from "#src/features/collaboration/transport/relay-room.ts";
import { createRelay } from "#src/server/rooms/relay.mjs";
import { startLocalRelay } from "../models/collaboration/raw-relay-client.ts";
import { defineRelayTests } from "../models/collaboration/relay-contract.ts";
import { findFreePort } from "../support/free-port.mjs";
import { startRelay } from "../support/relays.ts";

describe("one relay", () => {
  defineRelayTests(async (setting) => {
    const port = await startLocalRelay(setting);
    return [port, port];
  });
});

describe("server startup", () => {
  it("runs a relay only with --rooms", async () => {
    const [relay, plain] = await Promise.all([startRelay(), startRelay({ flags: [] })]);
    onTestFinished(async () => void (await Promise.all([relay.kill(), plain.kill()])));
    expect([await hasRelay(relay), await hasRelay(plain)]).toEqual([true, false]);
    expect((await fetch(`${plain.baseUrl}rooms`)).status).toBe(404);
  });

  it("doesn't mistake an HTML page for a relay", async () => {
    const catchAllFetch = async () => new Response("<!doctype html>");
    expect(await hasRelay({ baseUrl: "http://127.0.0.1/", fetch: catchAllFetch })).toBe(false);
  });

  it("reports invalid settings without revealing the password", async () => {
    const log = () => {};
    for (const origin of ["plimsoll.example", "https://plimsoll.example/editor", "ftp://plimsoll.example"])
      expect(await createRelay({ origin, log })).toMatch(/^--origin .* such as https:/);
    expect(await createRelay({ redis: "localhost:6379", log })).toMatch(/expected redis:\/\/HOST:PORT/);
    const host = `127.0.0.1:${await findFreePort()}`;
    const error = await createRelay({ redis: `redis://:swordfish@${host}`, log });
    expect(error).toContain(`Can't connect to Redis at ${host}`);
    expect(error).not.toContain("swordfish");
    await expect(startRelay({ flags: ["--origin", "https://plimsoll.example"] })).rejects.toThrow(/only with --rooms/);
  });
});
