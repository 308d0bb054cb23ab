import { useMemo, useState } from "react";
import { markGuessedRoutes } from "#src/analysis/editing/journeys/guessed-routes.ts";
import { isLimitPending } from "#src/analysis/metrics/headline-metrics.ts";
import { emptyTiles, headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { liveTiles } from "#src/analysis/metrics/live-tiles.ts";
import type { MetricTiles as Tiles } from "#src/analysis/metrics/metric-tile.ts";
import { withLikelyRanges } from "#src/analysis/metrics/text/likely-text.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { useSelectedRow } from "#src/editor/shared/journeys/selected-row.ts";
import { showSlowestSteps } from "#src/editor/shared/journeys/step-mode.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useHeadline, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Tile, TileGrid } from "../tile.tsx";
import { useComparedCost } from "../use-compared-cost.ts";
import { useLikelyRanges } from "../use-likely-ranges.ts";
import { describeMissingReport } from "./answer.tsx";
import { CostTile } from "./cost-tile.tsx";

/** Max throughput, p99 latency, availability, and cost. Each tile opens its formula or its section. */
export function MetricTiles() {
  const likely = useLikelyRanges();
  const { throughput, latency, availability, cost } = useTiles(likely);
  return (
    <TileGrid aria-label="Key metrics" data-ranges={likely !== null}>
      <Tile tile={throughput} page="load-curve" isQuiet />
      <LatencyTile tile={latency} />
      <Tile tile={availability} page="availability" />
      <CostTile tile={cost} />
    </TileGrid>
  );
}

/** Opens the slowest 1% of the tile's journey. */
function LatencyTile({ tile }: { readonly tile: Tiles["latency"] }) {
  const session = useSessionCommands();
  const { metric } = tile;
  const showSteps = (id: string): void => {
    showSlowestSteps(session, id);
    session.showPage("journeys");
  };
  return (
    <Tile tile={tile} page="percentiles" onClick={metric?.of === "journey" ? () => showSteps(metric.id) : undefined} />
  );
}

function useTiles(likely: LikelyRanges | null): Tiles {
  const design = useDesign();
  const headline = useComparedCost(useHeadline());
  const reason = useSession(describeMissingReport);
  const journeyId = useSelectedRow();
  const hasFailed = useSession((state) => state.analysisFailure !== null);
  const live = useUi(playbackSlice, (state) => state.live);
  const tiles = useMemo(
    () =>
      headline === null ? emptyTiles(reason) : markGuessedRoutes(design, headlineTiles(design, headline, journeyId)),
    [design, headline, journeyId, reason],
  );
  const ranged = useMemo(
    () => (headline === null ? tiles : withLikelyRanges(tiles, design, headline, likely)),
    [design, headline, tiles, likely],
  );
  // Max throughput arrives shortly after the rest of the report. Keep its last value, so that edits don't blank it.
  const [throughput, setThroughput] = useState(tiles.throughput);
  const isPending = headline !== null && isLimitPending(headline);
  const isStale = isPending && !hasFailed && throughput.metric !== undefined;
  if (!isStale && throughput !== tiles.throughput) setThroughput(tiles.throughput);
  if (headline !== null && live !== null)
    return { ...tiles, ...liveTiles(design, headline, journeyId && journeyIdOf(journeyId), live) };
  if (isPending && hasFailed) return { ...ranged, throughput: emptyTiles(reason).throughput };
  return isStale ? { ...ranged, throughput } : ranged;
}
