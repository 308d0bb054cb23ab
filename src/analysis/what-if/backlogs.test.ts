import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { client, type DesignText, reportOf, serves } from "#tests/models/design-reports.ts";
import { whatIf } from "./what-if.ts";

it("a backlog of only the messages that call a failed provider drains at that provider's spare rate", () => {
  const design: DesignText = {
    nodes: [
      client,
      ["queue", "queue", serves(0.1, 10)],
      ["worker", "worker", serves(1, 100)],
      ["sms", "external-api", { rateLimitPerSecond: 110 }],
    ],
    edges: [
      ["client", "queue"],
      ["queue", "worker"],
      ["worker", "sms", { calls: 0.1 }],
    ],
  };
  // 10 messages/s wait for an hour, and the provider has 100 req/s to spare.
  const { consequences } = whatIf(reportOf(design).analysis, catalog, { load: 1 });
  const backlog = consequences.find(({ loss }) => loss.target === "sms")?.backlogs[0];
  expect(backlog?.messages).toBeCloseTo(36_000, -1);
  expect(backlog?.drainMs).toBeCloseTo(360_000, -3);
});
