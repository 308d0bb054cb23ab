import { missingFileFraction } from "#src/analysis/compile/link/missing-file-fraction.ts";
import { failsConstantly } from "#src/core/component-api/rules/failure-impact.ts";
import { instancesOf } from "#src/core/component-api/rules/node-queries.ts";
import { journeyRequests } from "#src/core/design/names.ts";
import { formatCount, formatPercent, formatRate, formatRateOf } from "#src/core/util/format.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

/** Files are stored on the local disks of multiple instances, and reads can go to any instance. */
export const localFiles = nodeRule({
  id: "structure.local-files",
  category: "configuration",
  harm: "failing",
  waitsForReview: false,
  source: "Wiggins 2011, The Twelve-Factor App: processes are stateless.",
  supersedes: ["node.rejects"],
  check(component, { resolved }) {
    const { id, name } = component;
    const node = resolved.nodeById.get(id);
    const shareOfReads = node === undefined ? 0 : missingFileFraction(resolved, node, instancesOf(component));
    if (shareOfReads === 0 || component.readsPerSecond === 0) return null;
    const notFoundPerSecond = shareOfReads * component.readsPerSecond;
    return {
      budgetImpact: failsConstantly(notFoundPerSecond / (component.readsPerSecond + component.writesPerSecond)),
      title: `${name} can't find files stored on its other instances`,
      evidence: { shareOfReads, notFoundPerSecond },
      impact: `Each file exists on only one instance, so ${formatPercent(shareOfReads)} of reads (${formatRate(notFoundPerSecond)}) fail. Adding instances makes this worse, and replacing an instance deletes its files.`,
      detection: `${name} returns 404 for files that are found on retry.`,
      response: "Enable sticky sessions so that users can at least find their own files.",
      prevention: "Store files in object storage or a shared file system.",
    };
  },
});

/** Quotas are meant to reject some requests. By convention, a higher fraction than this may be unintended. */
const maxExpectedRejections = 0.01;

/** The per-user rate limit rejects more than 1% of a journey's requests. */
export const overQuota = nodeRule({
  id: "structure.over-quota",
  category: "configuration",
  harm: "hygiene",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 21: per-customer limits.",
  check: ({ id, name, metrics: { quotas = [] } }, { resolved }) =>
    quotas
      .filter(({ refusedShare, refusedPerSecond }) => refusedShare > maxExpectedRejections && refusedPerSecond > 0)
      .map(({ journey, refusedShare, refusedPerSecond, usersOver }) => ({
        at: [id, journey],
        title: `The per-user limit at ${name} rejects ${formatPercent(refusedShare)} of ${journeyRequests(resolved.design, journey)}`,
        evidence: { refusedShare, refusedPerSecond, usersOver },
        impact: `It intentionally rejects ${formatRateOf(refusedPerSecond)}, which don't count against SLOs. Users whose average rate exceeds their limit: ${formatCount(Math.round(usersOver))}.`,
        detection: `Track 429 responses from ${name} by user.`,
        response: "Raise the limit for legitimate heavy users.",
        prevention: "Offer a higher tier for heavy users, and tell clients when to retry.",
      })),
});
