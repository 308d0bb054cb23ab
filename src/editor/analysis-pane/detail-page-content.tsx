import type { ReactNode } from "react";
import { AvailabilityTab } from "./risks/availability-tab.tsx";
import { CapacityTab } from "./performance/capacity-tab.tsx";
import { CostTab } from "./cost/cost-tab.tsx";
import { DataTab } from "./risks/data-tab.tsx";
import { FindingsTab } from "./risks/findings-tab.tsx";
import { LoadCurveTab } from "./performance/load-curve-tab.tsx";
import { OverviewTab } from "./overview/overview-tab.tsx";
import { PathsTab } from "./performance/paths-tab.tsx";
import { SensitivityTab } from "./assumptions/sensitivity-tab.tsx";
import type { DetailPage, ExternalPage } from "./pages.ts";
import { WhatIfTab } from "./risks/what-if-tab.tsx";

const builtInPages: Readonly<Record<Exclude<DetailPage, ExternalPage>, ReactNode>> = {
  overview: <OverviewTab />,
  paths: <PathsTab />,
  capacity: <CapacityTab />,
  "load-curve": <LoadCurveTab />,
  data: <DataTab />,
  availability: <AvailabilityTab />,
  cost: <CostTab />,
  certainty: <SensitivityTab />,
  findings: <FindingsTab />,
  "what-if": <WhatIfTab />,
};

export function DetailPageContent({ page }: { readonly page: keyof typeof builtInPages }) {
  return builtInPages[page];
}
