import { type Ref, useMemo, useState } from "react";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { markGuessedRoutes } from "#src/core/editing/journeys/guessed-routes.ts";
import { isLimitPending } from "#src/core/metrics/headline-metrics.ts";
import { emptyTiles, headlineTiles } from "#src/core/metrics/headline-tiles.ts";
import { liveTiles } from "#src/core/metrics/live-tiles.ts";
import type { MetricTile, MetricTiles as Tiles } from "#src/core/metrics/metric-tile.ts";
import { withLikelyRanges } from "#src/core/metrics/text/likely-text.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useLikelyRanges } from "../assumptions/use-likely-ranges.ts";
import { Tile, TileGrid } from "../tile.tsx";

/** Max throughput, p99 latency, availability, and cost. Each tile opens its formula or its section. */
export function MetricTiles({ ref }: { readonly ref?: Ref<HTMLUListElement> }) {
  const session = useSessionCommands();
  const { throughput, latency, availability, cost } = useTiles();
  const explain = ({ metric }: MetricTile) => (metric === undefined ? undefined : () => session.explain(metric));
  return (
    <TileGrid ref={ref} aria-label="Key metrics" data-ranges>
      <Tile tile={throughput} onOpen={explain(throughput) ?? (() => session.showPage("load-curve"))} />
      <Tile tile={latency} onOpen={explain(latency) ?? (() => session.showPage("percentiles"))} />
      <Tile tile={availability} onOpen={explain(availability) ?? (() => session.showPage("availability"))} />
      <Tile tile={cost} onOpen={() => session.showPage("cost")} />
    </TileGrid>
  );
}

function describeMissingReport({ design, analysisProblems, analysisFailure }: SessionState): string {
  if (!hasTraffic(design)) return "No traffic yet";
  return analysisProblems.length > 0 || analysisFailure !== null ? "Not computed" : "Computing";
}

function useTiles(): Tiles {
  const design = useDesign();
  const headline = useSession((state) => state.headline);
  const reason = useSession(describeMissingReport);
  const journeyId = useUi(selectedJourneySlice);
  const live = useUi(playbackSlice, (state) => state.live);
  const likely = useLikelyRanges();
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
  const isStale = headline !== null && isLimitPending(headline) && throughput.metric !== undefined;
  if (!isStale && throughput !== tiles.throughput) setThroughput(tiles.throughput);
  if (headline !== null && live !== null) return { ...tiles, ...liveTiles(design, headline, journeyId, live) };
  return isStale ? { ...ranged, throughput } : ranged;
}
