import { describe, expect, it } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { SequenceCall, SequenceGroup, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { layoutSequence } from "./layout-sequence.ts";
import type { SequenceOptions } from "./sequence-layout.ts";

const kinds = {
  app: "client",
  lb: "load-balancer",
  "api-1": "service",
  "api-2": "service",
  db: "relational-database",
  jobs: "queue",
  worker: "worker",
};
const design: Design = {
  ...emptyDesign(),
  nodes: new Map(Object.entries(kinds).map(([id, kind]) => [id, { id, kind }])),
};

function call(
  edge: string,
  ms: number,
  items: readonly SequenceItem[] = [],
  fields: Partial<SequenceCall> = {},
): SequenceCall {
  const [caller = "", target = ""] = edge.split(":");
  const defaults = { callIndex: 0, mode: "sync", operation: "read", condition: "always", calls: 1, visits: 1 } as const;
  return {
    type: "call",
    edge,
    caller,
    target,
    ...defaults,
    latency: { addedMs: ms, eachMs: ms || 7 },
    items,
    ...fields,
  };
}

function layOut(request: SequenceCall, meanMs: number | null, options: Partial<SequenceOptions> = {}) {
  const sequence = { journey: "Browse", source: "app", items: [request], meanMs };
  const layout = layoutSequence(design, sequence, { showMetrics: true, ...options });
  return { ...layout, text: layout.rows.map(({ spokenText }) => spokenText) };
}

const choice: SequenceGroup = {
  type: "alternatives",
  branches: ["api-1", "api-2"].map((id) => ({ share: 0.5, items: [call(`lb:${id}`, 2, [call(`${id}:db`, 5)])] })),
};
const balanced = call("app:lb", 1, [{ ...choice, areCopies: true }]);

describe("layoutSequence", () => {
  it("folds copies and pass-through components, and keeps their time", () => {
    expect(layOut(balanced, 15).text).toEqual([
      "Step 1–2: Browse, app to api ×2, via lb, 1 of 2, adds 5.0 ms",
      "Step 3: Read, api ×2 to db, adds 10.0 ms, slowest",
    ]);
  });

  it("keeps the numbers if a chip is expanded", () => {
    const expanded = new Set([layOut(balanced, 15).rows[0]?.chips[0]?.toggle ?? ""]);
    expect(layOut(balanced, 15, { expanded }).rows.map(({ number }) => number)).toEqual(["1", "2", "3"]);
  });

  it("frames different targets as alternatives", () => {
    const [frame] = layOut(call("app:lb", 1, [choice]), 15).frames;
    expect(frame?.titles.flatMap(({ lines }) => lines)).toEqual(["Either (50%)", "Or (50%)"]);
  });

  it("puts a queue's consumer after the response, with the time of its folded calls", () => {
    const delivery = call("jobs:worker", 0, [call("worker:db", 0)], { mode: "async" });
    const calls = [call("api-1:jobs", 1, [delivery], { mode: "publish" }), call("api-1:db", 1)];
    const { text, total } = layOut(call("app:api-1", 1, calls), 3);
    expect([text.at(-1), total]).toEqual([
      "Step 4: Deliver, jobs to worker, 1 nested call, async, takes 14 ms",
      "3.00",
    ]);
  });

  it("names the copy that gets most requests", () => {
    const branches = [0.99, 0.01].map((share, index) => ({
      share,
      items: [call(`lb:api-${index + 1}`, 1, [], { visits: share })],
    }));
    expect(layOut(call("app:lb", 1, [{ ...choice, branches, areCopies: true }]), 3).text[0]).toContain("99% to api-1");
  });

  it("ends an activation before the async work that it starts", () => {
    const send = call("api-1:worker", 0, [call("worker:db", 0)], { mode: "async" });
    const { activations, rows } = layOut(call("app:api-1", 0, [send], { mode: "async" }), 0, { showAsyncCalls: true });
    const lastY = rows.at(-1)?.arrow.y ?? 0;
    expect(activations.map(({ box }) => box.y + box.height > lastY)).toEqual([true, false]);
  });

  it("draws no response if the source waits for nothing", () => {
    const sequence = { journey: "Beat", source: "worker", items: [], sourceMs: 1, meanMs: 1 };
    expect(layoutSequence(design, sequence, { showMetrics: true }).response).toBeNull();
  });

  it("shows no times if metrics are hidden, and explains if they're unbounded", () => {
    const hidden = layOut(balanced, 15, { showMetrics: false });
    expect([hidden.total, hidden.note, hidden.latencyX]).toEqual([null, null, hidden.width]);
    expect(hidden.text.join()).not.toContain(" ms");
    expect(layOut(balanced, null).note?.lines.join(" ")).toContain("overloaded");
  });
});
