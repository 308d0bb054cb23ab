/** The tabs of the analysis pane in display order, each with the headings of its sections. */
const tabs = {
  overview: {
    label: "Overview",
    sections: {
      bottlenecks: "Bottlenecks",
      journeys: "Journeys",
      "top-risks": "Top risks",
      "top-assumptions": "Assumptions",
    },
  },
  performance: {
    label: "Performance",
    sections: {
      "load-curve": "Latency vs. load",
      "peak-backlog": "Backlog over time",
      utilization: "Utilization by component",
      percentiles: "Latency percentiles",
      paths: "Request paths",
      traces: "Traces",
    },
  },
  risks: {
    label: "Risks",
    sections: {
      overloaded: "Overloaded components",
      spofs: "Single points of failure",
      "other-risks": "Other risks",
      "managed-services": "Managed services and vendors",
      availability: "Availability",
      durability: "Durability and consistency",
      "accepted-risks": "Accepted risks",
    },
  },
  cost: {
    label: "Cost",
    sections: {
      "component-cost": "Cost by component",
      "journey-cost": "Cost by journey",
      "resource-cost": "Cost by resource",
      prices: "Prices",
    },
  },
  assumptions: {
    label: "Assumptions",
    sections: {
      guesses: "Guessed traffic",
      defaults: "Uncertain inputs",
      "guessed-machines": "Guessed machines",
      "auto-sized": "Auto-sized components",
      "capacity-estimate": "Capacity estimate",
    },
  },
} as const;

export type AnalysisTab = keyof typeof tabs;
export type AnalysisSection = { [Tab in AnalysisTab]: keyof (typeof tabs)[Tab]["sections"] }[AnalysisTab];

/** A tab of the analysis pane, or a section to expand and scroll to. */
export type PanePage = AnalysisTab | AnalysisSection;

export const analysisTabs: readonly { readonly id: AnalysisTab; readonly label: string }[] = Object.entries(tabs).map(
  ([id, { label }]) => ({ id: id as AnalysisTab, label }),
);

export function tabOfPage(page: PanePage): AnalysisTab {
  return analysisTabs.find(({ id }) => id === page || Object.hasOwn(tabs[id].sections, page))?.id ?? "overview";
}

export function pageTitle(page: PanePage): string {
  const { label, sections } = tabs[tabOfPage(page)];
  return (sections as Readonly<Record<string, string>>)[page] ?? label;
}
