import type { ReactNode } from "react";
import { AvailabilityTab } from "./availability-tab.tsx";
import { CapacityTab } from "./capacity-tab.tsx";
import { CostTab } from "./cost-tab.tsx";
import { DataTab } from "./data-tab.tsx";
import { FindingsTab } from "./findings-tab.tsx";
import { LoadCurveTab } from "./load-curve-tab.tsx";
import { OverviewTab } from "./overview-tab.tsx";
import { PathsTab } from "./paths-tab.tsx";
import { SensitivityTab } from "./sensitivity-tab.tsx";
import type { DetailPage, ExternalPage } from "./tabs/pages.ts";
import { WhatIfTab } from "./what-if-tab.tsx";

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
