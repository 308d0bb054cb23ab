import type { ReactNode } from "react";
import { formatSensitivityInterval } from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { useHasRanges, useSensitivity } from "../assumptions/use-sensitivity.ts";
import styles from "../pane.module.css";
import type { DetailSegment } from "./headline.ts";

interface HeadlineDetailProps {
  readonly detail: readonly DetailSegment[];
  readonly children?: ReactNode;
}

/** Renders the text below a headline. Each metric links to its explanation. */
export function HeadlineDetail({ detail, children }: HeadlineDetailProps) {
  return (
    <>
      <p>
        {detail.map((segment) =>
          typeof segment === "string" ? (
            isolateRtl(segment)
          ) : (
            <MetricLink
              key={segment.metric}
              metric={{ of: "design", figure: segment.metric }}
              label={segment.metric === "maxLoad" ? "max throughput" : "load limit"}
            >
              {segment.text}
            </MetricLink>
          ),
        )}
        {children}
      </p>
      <SaturationInterval />
    </>
  );
}

/** If any input is an uncertainty range, shows the 90% interval of the load at which the design saturates. */
function SaturationInterval() {
  const session = useSessionCommands();
  const hasRanges = useHasRanges();
  const { sensitivity, isCurrent } = useSensitivity(hasRanges);
  const load = sensitivity?.metrics[0];
  const interval = load === undefined || !isCurrent ? null : formatSensitivityInterval(load);
  if (!hasRanges || interval === null) return null;
  return (
    <p>
      Given your input ranges, max throughput (90% interval) is{" "}
      <button type="button" className={styles["inline"]} onClick={() => session.showPage("sensitivity")}>
        {interval}
      </button>
      .
    </p>
  );
}

export function SetTrafficButton() {
  const session = useSessionCommands();
  return (
    <div>
      <Button onClick={() => session.showPage("journeys")}>Set traffic</Button>
    </div>
  );
}
