import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { createCardSelector } from "./use-card.ts";

test("a card keeps its identity until something that it shows changes", () => {
  const node = { id: "api", kind: "service" };
  const kind = catalog.get(node.kind);
  if (kind === undefined) throw new Error("No service type");
  const sources = { node, kind, hasMetrics: true, live: undefined, isLiveBottleneck: false, impact: undefined };
  const select = createCardSelector(sources);
  const cardAt = (arrivalsPerSecond: number) => {
    const load = {
      arrivalsPerSecond,
      demandPerSecond: arrivalsPerSecond,
      capacityPerSecond: 2000,
      demandUtilization: arrivalsPerSecond / 2000,
    };
    const state: Partial<SessionState> = {
      design: { ...emptyDesign(), nodes: new Map([[node.id, node]]) },
      load: 1,
      headline: null,
      whatIfEffects: [],
      nodeMetrics: new Map([[node.id, { id: node.id, ...load, saturated: false, availability: 1 }]]),
    };
    return select(state as SessionState);
  };
  const card = cardAt(1000);
  expect(cardAt(1001)).toBe(card);
  expect(cardAt(1200).status?.value).toBe("60%");
});
