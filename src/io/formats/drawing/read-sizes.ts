import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "../../import/imported-graph.ts";
import type { Amounts } from "../../text-syntax/parsed-text.ts";
import { mergeAmounts, readAmounts, readCountBefore } from "../../text-syntax/read-amounts.ts";

/** A label is free text, so other numbers in it, such as "5 GB" or "30 s", could mean anything. */
const sizeFact =
  /^(?:machine|unknownMachine|cpusPerInstance|ram|memory|workers|threads|zones|multiZone|standbys|replicationFactor|m..Instances|\w+Units)$/;
const maxLength = 300;

/** Reads the counts and machines in a label, such as "API x3" or "Postgres⏎db.r6g.large, 2 replicas". */
export function readSizes(label: string): ImportedSizes | undefined {
  const clauses = label.slice(0, maxLength).split(/[\n()[\]|·•;]|, | [-–—] /);
  const [name = ""] = clauses;
  const {
    instances,
    shards,
    partitions,
    replicas,
    standbys,
    hitRatio,
    facts = [],
  } = clauses
    .map((clause, index): Amounts => {
      if (!/\d|multi/i.test(clause)) return {};
      const { amounts, rest } = readAmounts(clause.trim(), index > 0, name);
      // "16 Lambda functions" can be different functions, and "Calls 3 servers" counts something else.
      const count =
        /^\s*\d+ ?[x×] |^\d.*(?:server|instance|node|worker|pod)s\s*$/i.test(clause) && readCountBefore(clause.trim());
      const isProse = index > 0 && /\b(?:to|from|calls|over|across|of|by)\b/i.test(clause.trim().slice(0, rest));
      return isProse ? {} : { ...(count && index === 0 && { instances: count.instances }), ...amounts };
    })
    .reduce(mergeAmounts, {});
  // In "2 vCPU / 4 GB", the vCPUs show that the bytes are the machine's.
  const hasCpus = facts.some(({ key }) => key === "cpusPerInstance");
  const sizeFacts = facts.filter(({ key, isPair }) => (sizeFact.test(key) || (hasCpus && key === "size")) && !isPair);
  const labeled = nonEmpty(definedFields({ partitions, replicas, hitRatio, facts: nonEmpty(sizeFacts) }));
  // "x86" and "x64" are architectures, and "x509" is a certificate.
  const count = /\bx(?:86|64|509|26[45])\b/i.test(label) && label.includes(`x${instances}`) ? undefined : instances;
  return nonEmpty(definedFields({ instances: count, shards, standbys, labeled }));
}

export const isOnlySizes = (text: string): boolean =>
  readSizes(`\n${text}`) !== undefined && readAmounts(text.replace(/[()]/g, ""), true).rest === 0;

/** Removes a count such as "(x3)" that became a setting, because the name wouldn't follow a change to it. */
export function withoutCount(name: string, sizes: ImportedSizes | undefined): string {
  const count = `(?:[x×] ?${sizes?.instances}|${sizes?.instances} ?(?:[x×]|instances|pods))`;
  return sizes?.instances ? name.replace(new RegExp(` ?[([]${count}[)\\]]|,? ${count}$`, "i"), "") || name : name;
}
