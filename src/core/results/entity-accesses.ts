import { sumBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { EntityAccess, EntityReport } from "./entity-report.ts";

/** Returns each journey's reads and writes of an entity in a store and its replicas together. */
export function accessesOf({ accesses }: Pick<EntityReport, "accesses">, id: string): readonly EntityAccess[] {
  const all = accesses.filter(({ node, primary }) => node === id || primary === id);
  return [...Map.groupBy(all, ({ journey, operation }) => `${operation} ${journey}`).values()].map((parts) => {
    // Replicas split the reads, but only repeat the writes.
    const requested = parts.filter(({ node, operation }) => operation === "read" || node === id);
    const { primary: _primary, ...first } = required(parts[0], "access");
    return {
      ...first,
      node: id,
      requestsPerSecond: sumBy(requested, ({ requestsPerSecond }) => requestsPerSecond),
      loadShare: sumBy(parts, ({ loadShare }) => loadShare),
    };
  });
}
