import { Minus, Plus } from "lucide-react";
import { type FindingDiff, mergeDuplicateChanges, summarizeFindingDiff } from "#src/core/comparison/finding-diff.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./finding-diff-list.module.css";

export function hasFindingChanges({ came, went, masked }: FindingDiff): boolean {
  return came.length + went.length + masked.length > 0;
}

/** Lists the risks that were added or resolved between two versions, with the reason for each. */
export function FindingDiffList({ diff, maxPerGroup }: { readonly diff: FindingDiff; readonly maxPerGroup: number }) {
  const distinct = { came: mergeDuplicateChanges(diff.came), went: mergeDuplicateChanges(diff.went) };
  const omittedCount = sumBy([distinct.came, distinct.went], ({ length }) => Math.max(0, length - maxPerGroup));
  return (
    <>
      <p className={styles["quiet"]}>{summarizeFindingDiff(diff)}</p>
      <ul className={styles["story"]}>
        {(["came", "went"] as const).flatMap((change) =>
          distinct[change].slice(0, maxPerGroup).map(({ risk, reason }) => {
            const Icon = change === "came" ? Plus : Minus;
            return (
              <li key={findingKey(risk)} data-word={change}>
                <b>
                  <Icon size={12} aria-hidden="true" />
                  {change === "came" ? "New" : "Resolved"}
                </b>
                <span>
                  {isolateRtl(risk.title)}
                  <small>{isolateRtl(reason)}</small>
                </span>
              </li>
            );
          }),
        )}
      </ul>
      {omittedCount === 0 ? null : <p className={styles["quiet"]}>And {omittedCount} more.</p>}
    </>
  );
}
