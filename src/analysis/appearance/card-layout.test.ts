import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { bySize } from "#tests/support/sample-size.ts";
import {
  cardScales,
  detailLevelAt,
  detailLevels,
  headerColumns,
  layoutCaption,
  layoutName,
  legibleZoomOf,
  type NameOptions,
} from "./card-layout.ts";

const full: NameOptions = { level: "whole", isSketch: false };
const variants = detailLevels.flatMap((level) => [false, true].map((isSketch): NameOptions => ({ level, isSketch })));

test.each([
  ["Redirect API", ["Redirect API"]],
  ["Recommendation service", ["Recommendation", "service"]],
  ["Message Queue (RabbitMQ)", ["Message Queue", "(RabbitMQ)"]],
  ["PaymentGatewayConnector", ["PaymentGateway", "Connector"]],
  ["session-store-eu-west-1a", ["session-store-eu-", "west-1a"]],
])("wraps %s between words", (name, lines) => {
  expect(layoutName(name, full).lines).toEqual(lines);
});

test("uses smaller type and a third line before it shrinks", () => {
  const name = "Customer notification preferences service eu-west-1";
  const { lines, fontSize } = layoutName(name, full);
  expect([lines.join(" "), lines.length, fontSize]).toEqual([name, 3, 11]);
});

test.each([
  ["Order service", 0.34],
  ["Elasticsearch", 0.38],
  ["Recommendation service", 0.48],
  ["Customer Notification Service", 0.53],
])("%s is whole and at least 10 px from a zoom of at most %d", (name, limit) => {
  const isLegibleAt = (zoom: number) => {
    const { fontSize, isShrunk } = layoutName(name, { ...full, level: detailLevelAt(zoom) });
    return !isShrunk && fontSize * zoom > 9.999;
  };
  const lowest = legibleZoomOf(name);
  expect(lowest).toBeLessThanOrEqual(limit);
  expect(isLegibleAt(lowest - 0.005)).toBe(false);
  for (let zoom = lowest; zoom < 1; zoom += 0.005) expect(isLegibleAt(zoom), `${zoom}`).toBe(true);
});

describe.each(variants)("at level $level (sketch: $isSketch)", (options) => {
  test("shows type titles and typical names in full", () => {
    const names = ["Recommendation service", "Customer Notification Service", "Order services to Kafka"];
    for (const name of [...names, ...[...catalog.values()].map(({ title }) => title)]) {
      expect(layoutName(name, options).lines.join(" ").replace("- ", "-")).toBe(name);
    }
  });

  test("shrinks a word that is wider than the card", () => {
    const name = "Kundenbenachrichtigungsdienst DB";
    expect(layoutName(name, options).lines.join(" ")).toBe(name);
  });

  test("keeps any name inside the card", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "grapheme", maxLength: 80 }), (name) => {
        const { lines, fontSize, lineHeight, hasTile } = layoutName(name, options);
        const left = headerColumns[hasTile ? options.level : "tiny"].textLeft;
        for (const line of lines) expect(left + textWidth(line, fontSize, 600)).toBeLessThanOrEqual(194);
        const headerHeight = options.isSketch ? 74 : cardScales[options.level].headerHeight - 1;
        expect(lines.length * lineHeight).toBeLessThanOrEqual(headerHeight);
      }),
      { numRuns: bySize({ small: 25, full: 100 }) },
    );
  });
});

test.each([
  ["64 shards × 2 replicas", "64 shards × 2 replicas"],
  ["1 primary, 2 replicas, 1 standby", "2 replicas, 1 standby"],
  ["1,024 shards × 15 replicas", "1,024 shards"],
  ["Client", ""],
])("fits the caption %j as %j under the name Client", (caption, expected) => {
  expect(layoutCaption({ subtitle: caption }, layoutName("Client", full), full)).toBe(expected);
});
