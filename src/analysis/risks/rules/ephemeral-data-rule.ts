import { degrades, fails } from "#src/core/component-api/rules/failure-impact.ts";
import { writersOf } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { listNames, nodeFix, numericSetting } from "#src/core/component-api/rules/rule-helpers.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/**
 * Estimate: a deployment, migration, or failure replaces the instance monthly, and users notice 30 minutes of lost
 * writes.
 */
const lostWorkMinutesPerYear = 12 * 30;

const reasons = {
  "own-disk": {
    why: "They're stored on an ephemeral disk with no replica",
    prevention: "Use a persistent volume or a standby, and take backups.",
  },
  "only-in-cache": {
    why: "They never reach a database, and the cache can evict them",
    prevention: "Also write to a database. If the data is disposable, set a TTL.",
  },
  "local-files": {
    why: "The files are stored on local disk",
    prevention: "Store files in object storage or persistent file storage.",
  },
} as const;

/** Writes are stored only on a single instance's ephemeral disk, or in a cache with no replicas or TTL. */
export const ephemeralDataRule = nodeRule({
  id: "structure.data-dies-with-instance",
  category: "failure",
  harm: "data-loss",
  source: "Wiggins 2011, The Twelve-Factor App: processes are stateless; Kubernetes documentation, Volumes: emptyDir.",
  check(node, { design }) {
    const reason = ephemeralReasonOf(node, design.nodes);
    if (reason === null) return null;
    const { id, name, writesPerSecond, visits } = node;
    const writers = listNames(visits.filter((visit) => visit.writesPerSecond > 0).map(({ journey }) => journey));
    // A sketch doesn't show whether the data is disposable, or whether the cache persists it. A database
    // elsewhere in the design suggests that the choice is deliberate.
    const mayBeDisposable = reason === "only-in-cache" && node.definition.guessed !== undefined;
    const effect = mayBeDisposable ? degrades : fails;
    return {
      budgetImpact: effect(lostWorkMinutesPerYear, writersOf(node)),
      ...(mayBeDisposable && { assumption: `whether ${name} persists its data` }),
      ...(mayBeDisposable && design.nodes.some(({ role }) => role === "store") && { harm: "hygiene" }),
      title: `${name} loses its data if its instance is replaced`,
      evidence: { writesPerSecond, reason },
      impact: `It receives ${formatRateOf(writesPerSecond, "writes")} from ${writers}. ${reasons[reason].why}. A deployment, migration, or crash erases all of the data.`,
      detection: `The record count in ${name} drops to zero.`,
      response: "Notify users which data they need to reenter.",
      prevention: reasons[reason].prevention,
      ...(reason === "own-disk" && {
        fix: nodeFix("Use a persistent disk", id, { dataKeptOn: "lasting-disk" }),
      }),
    };
  },
});

function ephemeralReasonOf(node: NodeFacts, nodes: readonly NodeFacts[]): keyof typeof reasons | null {
  const { kind, settings, metrics } = node;
  if (settings["dataKeptOn"] === "instance") {
    return (node.store?.copies ?? 1) === 1 && node.writesPerSecond > 0 ? "own-disk" : null;
  }
  // Report local files only for a single instance. With more, reads already fail, and another rule reports that.
  if ((numericSetting(node, "localFileRatio") ?? 0) > 0) {
    return metrics.instances === 1 && node.writesPerSecond > 0 ? "local-files" : null;
  }
  if (kind !== "cache" || (numericSetting(node, "copies") ?? 1) > 1 || node.isSet("ttlMs")) return null;
  return cacheOnlyWritesPerSecond(node, nodes) > 0 ? "only-in-cache" : null;
}

/** Returns the rate of a cache's writes that no other component persists. */
export function cacheOnlyWritesPerSecond({ visits }: NodeFacts, nodes: readonly NodeFacts[]): number {
  return sumBy(
    visits.filter(({ journey, writesPerSecond }) => writesPerSecond > 0 && !persistingJourneys(nodes).has(journey.id)),
    ({ writesPerSecond }) => writesPerSecond,
  );
}

/** Returns the IDs of the journeys that reach a component that can persist their writes. */
const persistingJourneys = memoize(
  (nodes: readonly NodeFacts[]): ReadonlySet<string> =>
    new Set(
      nodes
        .filter(({ role }) => role === "store" || role === "broker" || role === "external")
        .flatMap(({ visits }) => visits.map(({ journey }) => journey.id)),
    ),
);
