import type { ReactElement } from "react";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { likelyRangeDefinition, withLikelyRanges } from "#src/analysis/metrics/text/likely-text.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { useDesign, useHeadline, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "../explanation-panel.module.css";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { useLikelyRanges } from "../use-likely-ranges.ts";

/** Gives the status and the likely range of a metric that a tile can show. */
export function LikelyExplanation({ metric }: { readonly metric: MetricReference }): ReactElement | null {
  const session = useSessionCommands();
  const design = useDesign();
  const headline = useHeadline();
  const likely = useLikelyRanges();
  if (headline === null) return null;
  const tiles = headlineTiles(design, headline, metric.of === "journey" ? metric.id : null);
  const tile = Object.values(withLikelyRanges(tiles, design, headline, likely)).find((each) =>
    sameJson(each.metric, metric),
  );
  if (tile === undefined) return null;
  return (
    <section className={styles["assumptions"]}>
      <h4>{(tile.subject ?? "") + tile.detail}</h4>
      <p>{tile.description}</p>
      <PaneNote>{likely?.note ?? (tile.likely && likelyRangeDefinition)}</PaneNote>
      <PaneLink
        onClick={() => {
          session.explain(null);
          session.showPage("defaults");
        }}
      >
        Show uncertain inputs
      </PaneLink>
    </section>
  );
}
