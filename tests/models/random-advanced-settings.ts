import * as fc from "fast-check";
import { catalog } from "#library/catalog.ts";

const callSettings = fc.constantFrom(
  {},
  {},
  { optional: true, timeoutMs: 200 },
  { optional: true },
  { work: { write: 5 } },
  { work: { read: 0.5, write: 3 } },
  { calls: 6, callsPerTrip: 3 },
  { calls: 10, callsPerTrip: 10 },
);

const nodeSettings = fc.record({
  cpuLimit: fc.constantFrom(null, null, 0.2, 1),
  sharesCores: fc.boolean(),
  whenFull: fc.constantFrom("refuse", "drop", "wait"),
});

interface Item {
  readonly kind?: string;
  readonly parent?: string;
  readonly settings?: object;
}

const hasSetting = ({ kind = "" }: Item, setting: string): boolean =>
  catalog.get(kind)?.form.some(({ name }) => name === setting) === true;

/**
 * Adds advanced settings to generated designs: optional calls, per-journey work, batched lookups, fractional CPU
 * limits, shared cores, and full-queue policies.
 */
export function withAdvancedSettings(designs: fc.Arbitrary<{ readonly file: string }>) {
  return fc
    .record({
      design: designs,
      calls: fc.array(callSettings, { minLength: 11, maxLength: 11 }),
      parts: fc.array(nodeSettings, { minLength: 10, maxLength: 10 }),
      cores: fc.constantFrom(null, 2, 16),
    })
    .map(({ design, calls, parts: components, cores }) => {
      const parsed: { readonly nodes: readonly Item[]; readonly edges: readonly Item[] } = JSON.parse(design.file);
      const nodes = parsed.nodes.map((node, index) => {
        const { cpuLimit = null, sharesCores = false, whenFull } = components[index] ?? {};
        const settings = {
          ...node.settings,
          ...(cpuLimit !== null && hasSetting(node, "cpuLimit") && { cpuLimit }),
          ...(hasSetting(node, "whenFull") && { whenFull, maxMessages: 100 }),
        };
        return {
          ...node,
          settings,
          ...(cores !== null && sharesCores && hasSetting(node, "cpuLimit") && { parent: "machine" }),
        };
      });
      // Skip the first edge, which connects the client.
      const edges = parsed.edges.map((edge, index) => ({
        ...edge,
        settings: { ...edge.settings, ...(index > 0 && calls[index]) },
      }));
      const machine = cores === null ? [] : [{ id: "machine", kind: "boundary", settings: { cores } }];
      return { file: JSON.stringify({ ...parsed, nodes: [...nodes, ...machine], edges }) };
    });
}
