/** The views of the analysis pane, each with the headings of its sections. */
const tabs = {
  overview: {
    label: "Overview",
    sections: {
      "top-risks": "Top risks",
      journeys: "Journeys",
    },
  },
  performance: {
    label: "Performance",
    sections: {
      bottlenecks: "Limits",
      "load-curve": "Latency vs. load",
      "peak-backlog": "Backlog over time",
      utilization: "Utilization by component",
      percentiles: "Latency percentiles",
    },
  },
  risks: {
    label: "Risks",
    sections: {
      overloaded: "Overloaded components",
      spofs: "Single points of failure",
      "other-risks": "Risks by severity",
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
      questions: "Questions",
      caveats: "Caveats",
      guesses: "Guessed traffic",
      defaults: "Uncertain inputs",
      "guessed-machines": "Guessed machines",
      "estimated-prices": "Estimated prices",
      "auto-sized": "Auto-sized components",
      "capacity-estimate": "Capacity estimate",
    },
  },
} as const;

export type AnalysisTab = keyof typeof tabs;
export type AnalysisSection = { [Tab in AnalysisTab]: keyof (typeof tabs)[Tab]["sections"] }[AnalysisTab];

/** A tab of the analysis pane, or a section to expand and scroll to. */
export type PanePage = AnalysisTab | AnalysisSection;

/** The views in the tab strip. The others fill the pane. */
export const analysisTabs: readonly AnalysisTab[] = ["overview", "performance", "risks", "cost"];

export function tabOfPage(page: PanePage): AnalysisTab {
  const ids = Object.keys(tabs) as AnalysisTab[];
  return ids.find((id) => id === page || Object.hasOwn(tabs[id].sections, page)) ?? "overview";
}

export function pageTitle(page: PanePage): string {
  const { label, sections } = tabs[tabOfPage(page)];
  return (sections as Readonly<Record<string, string>>)[page] ?? label;
}
