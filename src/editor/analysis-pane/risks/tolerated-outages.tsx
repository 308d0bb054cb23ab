import { useShallow } from "zustand/react/shallow";
import { nodeName } from "#src/core/design/names.ts";
import { toleratedCacheOutages } from "#src/core/risks/tolerated-cache-outages.ts";
import { simulateOutage } from "#src/editor/shared/simulate.ts";
import { findingsSlice } from "#src/editor/shared/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneLink } from "../pane-text.tsx";
import styles from "./risks-tab.module.css";

const maxRows = 2;

/** Explains why a cache with one instance isn't listed as a single point of failure. */
export function ToleratedOutages() {
  const findings = useUi(findingsSlice);
  const ids = useSession(
    useShallow(({ report }) =>
      report === null || findings.length === 0 ? [] : toleratedCacheOutages(report, findings).slice(0, maxRows),
    ),
  );
  return ids.map((id) => <ToleratedOutage key={id} id={id} />);
}

function ToleratedOutage({ id }: { readonly id: string }) {
  const session = useSessionCommands();
  const name = useSession(({ design }) => nodeName(design, id));
  return (
    <p className={styles["remark"]}>
      <span>Requests survive an outage of {isolateRtl(name)}.</span>
      <PaneLink aria-label={`Simulate outage of ${name}`} onClick={() => simulateOutage(session, id)}>
        Simulate outage
      </PaneLink>
    </p>
  );
}
