import { useDeferredValue } from "react";
import { type TrafficWarning, trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "../notices.module.css";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";

/** These checks find traffic that the results leave out, so they show on Overview. The others are caveats. */
const missingTrafficChecks: readonly TrafficWarning["check"][] = [
  "dead-end",
  "unreached",
  "reversed-consumer",
  "unmet-rate",
];

export function isMissingTraffic({ check }: TrafficWarning): boolean {
  return missingTrafficChecks.includes(check);
}

/** Overview has two readers of each design's warnings. */
export const trafficWarningsOf = memoize(trafficWarnings);

/** Warnings after the first are folded, to keep the results in view. */
export function MissingTraffic() {
  const design = useDeferredValue(useDesign());
  const [first, ...others] = trafficWarningsOf(design).filter(isMissingTraffic);
  if (first === undefined) return null;
  return (
    <>
      <Notice {...first} />
      {others.length === 0 ? null : (
        <PaneDetails summary={formatQuantity(others.length, "more traffic warning")}>
          <TrafficNotices warnings={others} />
        </PaneDetails>
      )}
    </>
  );
}

export function TrafficNotices({ warnings }: { readonly warnings: readonly TrafficWarning[] }) {
  return warnings.map((warning) => {
    const { check, nodes, edges, level, message, fix } = warning;
    const key = [check, ...nodes, ...edges].join();
    return level === "hint" ? <PaneNote key={key}>{`${message} ${fix}.`}</PaneNote> : <Notice key={key} {...warning} />;
  });
}

function Notice({ check, edges, message, fix, apply }: TrafficWarning) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const needsRoute = check === "dead-end" && edges.length > 0 && apply === undefined;
  return (
    <div className={styles["notice"]} data-tone="near">
      <p>
        {message}{" "}
        {apply === undefined || isReadOnly ? (
          `${fix}${needsRoute ? ", with Trace path" : ""}.`
        ) : (
          <PaneLink
            onClick={({ currentTarget }) => {
              // The fix removes this button.
              currentTarget.closest<HTMLElement>("[tabindex]")?.focus();
              session.runOrNotify(fix, apply, null);
            }}
          >
            {fix}
          </PaneLink>
        )}
      </p>
    </div>
  );
}
