import { ArrowLeft, X } from "lucide-react";
import { type ReactNode, useEffect, useState } from "react";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { comparisonSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { ComparisonPage } from "./comparison-page.tsx";
import { HistoryList } from "./history-list.tsx";
import styles from "./versions.module.css";
import { useVersions, useVersionsContext } from "./versions-context.ts";

/**
 * Shows the changes between an earlier version and the current design, above the version list.
 * @param analysis The Analysis pane for the displayed version. Shown while a component or metric is selected.
 */
export function VersionsPane({ analysis }: { readonly analysis: ReactNode }) {
  const { onClose } = useVersionsContext();
  const session = useSessionCommands();
  const showsDetails = useSession(
    ({ selectedNodes, selectedEdges, explainedMetric }) =>
      selectedNodes.size + selectedEdges.size > 0 || explainedMetric !== null,
  );
  useDiffHighlights();
  return (
    <section className={styles["pane"]} aria-label="Version history" data-closer={showsDetails}>
      <header className={styles["head"]}>
        {showsDetails ? (
          <Button
            variant="quiet"
            size="small"
            icon={<ArrowLeft size={16} />}
            onClick={() => {
              session.select([], []);
              session.explain(null);
            }}
          >
            Changes
          </Button>
        ) : (
          <h2>Version history</h2>
        )}
        <IconButton label="Back to editing" shortcut="Escape" size="small" icon={<X size={16} />} onClick={onClose} />
      </header>
      <div className={styles["content"]}>{showsDetails ? analysis : <ComparisonPage />}</div>
      <HistoryList />
      <CompareWithSelect />
    </section>
  );
}

/** Highlights the differences on the canvas while it shows both versions. */
function useDiffHighlights(): void {
  const session = useSessionCommands();
  const changeMarkers = useVersions(({ side, comparison }) => (side === "both" ? comparison?.markers : undefined));
  const earlier = useVersions((state) => state.earlier);
  useEffect(() => {
    const isMarked = changeMarkers !== undefined && changeMarkers.size > 0 && earlier !== null;
    uiStore(session).set(comparisonSlice, isMarked ? { markers: changeMarkers, earlier } : null);
    return () => uiStore(session).set(comparisonSlice, null);
  }, [session, changeMarkers, earlier]);
}

/** Lets the user compare with another stored design. Renders nothing if there are no other designs. */
function CompareWithSelect() {
  const { versions, live, storage } = useVersionsContext();
  const session = useSessionCommands();
  const selectedId = useVersions(({ otherDesign }) => otherDesign?.id ?? "");
  const [others, setOthers] = useState<readonly DesignSummary[]>([]);
  useEffect(() => {
    const isOther = ({ id, trashedAtMs }: DesignSummary) =>
      trashedAtMs === null && id !== live.store.getState().designId;
    void storage.list().then((listed) => listed.ok && setOthers(listed.value.filter(isOther)));
  }, [storage, live]);

  async function select(id: string): Promise<void> {
    if (id === "") return versions.select(null);
    const loaded = await storage.load(id);
    if (loaded.ok) await versions.compareWith(id, loaded.value.design);
    else session.notify("problem", loaded.problem.message);
  }

  if (others.length === 0) return null;
  const options = optionsById(others, ({ name }) => name, "Earlier versions");
  return (
    <div className={styles["other"]}>
      <SelectField label="Compare with" value={selectedId} options={options} onChange={(id) => void select(id)} />
    </div>
  );
}
