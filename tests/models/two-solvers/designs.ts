import * as fc from "fast-check";
import { catalog } from "#library/catalog.ts";
import { type RandomDesign, randomDesignOf } from "../random-designs.ts";

/** A random design and its index in the sample, which determines its load and seed. */
export interface IndexedDesign {
  readonly index: number;
  readonly design: RandomDesign;
}

/**
 * Component types used in the compared designs. The list is fixed so that adding a type doesn't change these designs or
 * the Model accuracy page. New types are compared in `two-solvers-component-types.test.ts`.
 */
const kinds = `
  api-gateway cdn circuit-breaker dns firewall forward-proxy internet-gateway load-balancer nat-gateway rate-limiter reverse-proxy service-mesh-proxy websocket-gateway
  auto-scaling-group orchestrator serverless-function service stream-processor task-scheduler web-server worker
  block-storage consistent-hash-ring data-warehouse document-store file-storage graph-database key-value-store object-storage read-replica relational-database search-index shard shard-router time-series-database wide-column-store
  bloom-filter cache client-side-cache materialised-view query-cache
  dead-letter-queue pub-sub queue stream
  configuration-store consensus-store heartbeat-monitor id-generator lock-service saga-orchestrator service-registry two-phase-commit
  authentication-service log-pipeline monitoring secrets-store
  external-api
`
  .trim()
  .split(/\s+/)
  .map((id) => {
    const kind = catalog.get(id);
    if (kind === undefined)
      throw new Error(`Unknown component type ${id}. Remove it from this list and run npm run fidelity.`);
    return kind;
  });
const SAMPLE_SIZE = 480;
const MAX_PLAIN_DESIGNS = 150;

/** Every request does a lookup, so that a DNS server's own queue is compared. */
function withUncachedDns(design: RandomDesign): RandomDesign {
  const file = JSON.parse(design.file) as { nodes: { kind: string; settings?: object }[] };
  const nodes = file.nodes.map((node) =>
    node.kind === "dns" ? { ...node, settings: { cachedRatio: 0, ...node.settings } } : node,
  );
  return { ...design, file: JSON.stringify({ ...file, nodes }) };
}

/** Returns a deterministic sample: every design that has a special feature, plus a limited number of plain ones. */
export async function comparedDesigns(): Promise<readonly IndexedDesign[]> {
  let plain = 0;
  const designs = await fc.sample(randomDesignOf(kinds), { seed: 4000, numRuns: SAMPLE_SIZE });
  return designs
    .map((design, index) => ({ index, design: withUncachedDns(design) }))
    .filter(({ design }) => !design.constructs.includes("style:plain") || plain++ < MAX_PLAIN_DESIGNS);
}
