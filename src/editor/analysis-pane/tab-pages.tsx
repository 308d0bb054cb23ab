import { type ReactNode, Suspense } from "react";
import type { TopLevelPage } from "#src/editor/session/session.ts";
import { preloadableComponent } from "#src/editor/widgets/preloadable-component.tsx";
import { CostOverview } from "./cost/cost-overview.tsx";
import { FailuresOverview } from "./risks/failures-overview.tsx";
import { LoadOverview } from "./performance/load-overview.tsx";
import { Summary } from "./overview/summary.tsx";
import { TrafficOverview } from "./journeys/traffic-overview.tsx";

const { Component: Assumptions, preload } = preloadableComponent<object>(
  async () => (await import("./assumptions/assumptions.tsx")).Assumptions,
);

export const fetchAssumptions: () => void = preload;

export const tabPages: Readonly<Record<TopLevelPage, ReactNode>> = {
  summary: <Summary />,
  load: <LoadOverview />,
  failures: <FailuresOverview />,
  costs: <CostOverview />,
  traffic: <TrafficOverview />,
  assumptions: (
    <Suspense>
      <Assumptions />
    </Suspense>
  ),
};
