import { useDeferredValue, useMemo } from "react";
import { type TrafficWarning, trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "../notices.module.css";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";

/** Shows the failed traffic checks of one level. Warnings after the first are folded, to keep the results in view. */
export function TrafficNotices({ level }: Pick<TrafficWarning, "level">) {
  const design = useDeferredValue(useDesign());
  const [first, ...others] = useMemo(
    () => trafficWarnings(design).filter((warning) => warning.level === level),
    [design, level],
  );
  if (first === undefined) return null;
  if (level === "hint") return <PaneNote>{`${first.message} ${first.fix}.`}</PaneNote>;
  return (
    <>
      <Notice {...first} />
      {others.length === 0 ? null : (
        <PaneDetails summary={formatQuantity(others.length, "more traffic warning")}>
          {others.map((warning) => (
            <Notice key={[warning.check, ...warning.nodes, ...warning.edges].join()} {...warning} />
          ))}
        </PaneDetails>
      )}
    </>
  );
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
              currentTarget.closest<HTMLElement>("[role=tabpanel]")?.focus();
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
