import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import { autoSizeCounts } from "./auto-size-counts.ts";
import { compileDesign } from "./compile-design.ts";
import { fleetsOf, hasAutoPartitions } from "./fleet.ts";
import { partitionsByConsumer } from "./link/consumer-partitions.ts";
import type { Catalog } from "./resolve/resolved-design.ts";

/** Any instance of these component types can serve any request, so more instances add capacity. */
const statelessKinds: ReadonlySet<string> = new Set([
  "api-gateway",
  "authentication-service",
  "circuit-breaker",
  "consistent-hash-ring",
  "dns",
  "firewall",
  "forward-proxy",
  "id-generator",
  "load-balancer",
  "nat-gateway",
  "rate-limiter",
  "reverse-proxy",
  "saga-orchestrator",
  "serverless-function",
  "service",
  "service-mesh-proxy",
  "shard-router",
  "stream-processor",
  "web-server",
  "websocket-gateway",
  "worker",
]);

/** The `guessed` value that marks an auto-sized count. It's never saved with the design. */
export const autoSizeRule = "auto-size";

/** Whether the analysis chooses the node's instance count, overriding any count guessed from a product preset. */
export function isAutoSized(node: DesignNode, kind: ComponentKind): boolean {
  const { guessed, settings } = node;
  if (guessed === undefined || !statelessKinds.has(kind.id)) return false;
  if (settings?.["instances"] !== undefined && !isGuessed(node, "instances")) return false;
  if (node.ranges?.["instances"] !== undefined || kind.check(settings).length > 0) return false;
  return kind.serving(settings)?.autoscaling === undefined && kind.reliability(settings).basis !== "service-level";
}

/** More partitions change how evenly a stream's consumers are loaded, so they're sized again up to this many times. */
const maxPartitionRounds = 5;

const sizedDesigns = new WeakMap<Design, Design>();

/**
 * Returns a copy of the design with each auto-sized instance count in its settings. Never persist the result.
 *
 * Counts from an earlier call are preserved, so changing the copy's traffic or adding a failure doesn't resize it.
 * Returns the input if nothing needs sizing or the design doesn't compile.
 */
export function withAutoSizes(design: Design, catalog: Catalog): Design {
  return getOrCreate(sizedDesigns, design, () => sizeDesign(design, catalog));
}

function sizeDesign(design: Design, catalog: Catalog): Design {
  const sizeInstances = instanceSizerOf(design, catalog);
  let base = design;
  let sized = sizeInstances(base);
  for (let round = 0; round < maxPartitionRounds; round++) {
    const grown = withMorePartitions(base, sized, catalog);
    if (grown === base) break;
    base = grown;
    sized = sizeInstances(base);
  }
  return sized;
}

/**
 * Adds partitions to streams whose default partition count limits their consumers, because each partition has only one
 * consumer.
 */
function withMorePartitions(base: Design, sized: Design, catalog: Catalog): Design {
  const grown = new Map<string, DesignNode>();
  for (const { source, target, drawnOnly } of base.edges.values()) {
    const [stream, consumer] = [grown.get(source) ?? base.nodes.get(source), sized.nodes.get(target)];
    if (drawnOnly === true || stream === undefined || consumer === undefined || !hasAutoPartitions(stream)) continue;
    const kind = catalog.get(stream.kind);
    if (kind === undefined || kind.check(stream.settings).length > 0) continue;
    const current = Number(kind.resolve(stream.settings)["partitions"]);
    const instances = Number(consumer.settings?.["instances"] ?? 1);
    const partitions = Math.min(instances, kind.form.find(({ name }) => name === "partitions")?.maximum ?? instances);
    const settings = { ...stream.settings, partitions };
    if (partitions <= current || kind.check(settings).length > 0) continue;
    grown.set(source, { ...stream, settings, guessed: { ...stream.guessed, partitions: autoSizeRule } });
  }
  return grown.size === 0 ? base : { ...base, nodes: new Map([...base.nodes, ...grown]) };
}

/** Compiles the design once, and returns a function that sizes it with any partition counts. */
function instanceSizerOf(design: Design, catalog: Catalog): (partitioned: Design) => Design {
  const unsized = [...design.nodes.values()].filter((node) => {
    const kind = catalog.get(node.kind);
    return kind !== undefined && node.guessed?.["instances"] !== autoSizeRule && isAutoSized(node, kind);
  });
  if (unsized.length === 0) return (partitioned) => partitioned;
  const compiled = compileDesign(design, catalog);
  const prepared = compiled.ok ? prepareModel(compiled.value.model) : null;
  if (!compiled.ok || prepared?.ok !== true) return (partitioned) => partitioned;
  const { resolved } = compiled.value;
  const targets = unsized.flatMap(({ id }) => resolved.nodeById.get(id) ?? []);
  return (partitioned) => {
    const fleetOf = fleetsOf(resolved, partitionsByConsumer(resolved, partitioned.nodes));
    const nodes = new Map(partitioned.nodes);
    for (const [{ node }, instances] of autoSizeCounts(compiled.value, prepared.value, targets, fleetOf)) {
      const guessed = { ...node.guessed, instances: autoSizeRule };
      nodes.set(node.id, { ...node, settings: { ...node.settings, instances }, guessed });
    }
    return { ...partitioned, nodes };
  };
}
