import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./step-badge.module.css";

/** Shows a component's step in the selected journey. It positions itself on the top left edge of the card. */
export function StepBadge({ id }: { readonly id: string }) {
  const journeyId = useUi(selectedJourneySlice);
  const index = useSession(
    ({ report }) =>
      report?.journeys.find((journey) => journey.id === journeyId)?.breakdown.findIndex(({ node }) => node === id) ??
      -1,
  );
  return index < 1 ? null : <span className={styles["badge"]}>{index}</span>;
}
