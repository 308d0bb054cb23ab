import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { requestComparison } from "#src/editor/shared/comparison/request-comparison.ts";
import { proposalGroups } from "#src/io/report/sections/proposals.ts";

type Comparisons = Promise<readonly OptionComparison[] | undefined>;

/** A download that stopped waiting finds the same work when the user tries again. */
const requests = new WeakMap<Design, Map<string, Comparisons>>();

/** Compares the proposals of `shared` at the slider's load. Resolves to undefined if the worker fails. */
export function compareForReport(session: Session, shared: Design): Comparisons {
  const { stored, load } = session.getState();
  const groups = proposalGroups(shared);
  const known = requests.getOrInsertComputed(stored, () => new Map<string, Comparisons>());
  const key = JSON.stringify([load, groups]);
  return known.getOrInsertComputed(key, () =>
    Promise.all(groups.map((ids) => requestComparison(session, ids))).catch(() => {
      known.delete(key);
      return undefined;
    }),
  );
}
