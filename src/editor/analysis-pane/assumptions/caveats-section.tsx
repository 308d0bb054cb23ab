import type { MouseEvent, ReactElement } from "react";
import { confirmFlow } from "#src/analysis/editing/journeys/confirm-flow.ts";
import { guessedFlowOf } from "#src/analysis/metrics/guessed-flow.ts";
import { succeed } from "#src/core/util/result.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import styles from "./assumptions.module.css";
import { TrafficNotices } from "./traffic-notices.tsx";
import type { Assumptions } from "./use-assumptions.ts";

/** Lists what the answer leaves out or approximates, and the traffic that looks wrong. */
export function CaveatsSection({ caveats, notices }: Assumptions): ReactElement | null {
  const flowCaveat = useSession(({ design, headline }) => headline && guessedFlowOf(design, headline).caveat);
  const count = caveats.length + notices.length;
  if (count === 0) return null;
  return (
    <PaneSection id="caveats" count={count}>
      <div className={styles["caveats"]}>
        {caveats.map((caveat) => (
          <PaneNote key={caveat}>
            {isolateRtl(caveat)} {caveat === flowCaveat && <ConfirmFlow />}
          </PaneNote>
        ))}
        <TrafficNotices warnings={notices} />
      </div>
    </PaneSection>
  );
}

function ConfirmFlow(): ReactElement | null {
  const session = useSessionCommands();
  function confirm({ currentTarget }: MouseEvent): void {
    // The button is about to be removed, and possibly its section.
    currentTarget.closest<HTMLElement>("[tabindex]")?.focus({ preventScroll: true });
    session.runOrNotify("Confirm flow", (design) => succeed(confirmFlow(design)), null);
  }
  return useIsReadOnly() ? null : <PaneLink onClick={confirm}>Confirm the flow as shown</PaneLink>;
}
