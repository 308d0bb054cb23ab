import type { PanePage, TopLevelPage } from "#src/editor/session/session.ts";

export type DetailPage = Exclude<PanePage, TopLevelPage>;

export const analysisTabs: readonly { readonly id: TopLevelPage; readonly label: string }[] = [
  { id: "summary", label: "Summary" },
  { id: "load", label: "Load" },
  { id: "failures", label: "Failures" },
  { id: "costs", label: "Cost" },
  { id: "traffic", label: "Traffic" },
  { id: "assumptions", label: "Assumptions" },
];

/** Each detail page's title and parent tab. */
export const detailPages: Readonly<Record<DetailPage, { readonly tab: TopLevelPage; readonly title: string }>> = {
  overview: { tab: "summary", title: "Overview" },
  "load-curve": { tab: "load", title: "Load curve" },
  capacity: { tab: "load", title: "Capacity" },
  paths: { tab: "load", title: "Paths" },
  simulation: { tab: "load", title: "Simulation" },
  findings: { tab: "failures", title: "Risks" },
  "what-if": { tab: "failures", title: "What-if" },
  availability: { tab: "failures", title: "Availability" },
  data: { tab: "failures", title: "Data" },
  cost: { tab: "costs", title: "Cost by component" },
  journeys: { tab: "traffic", title: "Journeys" },
  numbers: { tab: "traffic", title: "Estimates" },
  certainty: { tab: "traffic", title: "Sensitivity" },
};

export function isDetailPage(page: string): page is DetailPage {
  return Object.hasOwn(detailPages, page);
}

export function tabOfPage(page: PanePage): TopLevelPage {
  return isDetailPage(page) ? detailPages[page].tab : page;
}

export function pageTitle(page: PanePage): string {
  return isDetailPage(page) ? detailPages[page].title : (analysisTabs.find(({ id }) => id === page)?.label ?? page);
}

export function detailPagesOf(tab: TopLevelPage): readonly DetailPage[] {
  return Object.keys(detailPages)
    .filter(isDetailPage)
    .filter((page) => detailPages[page].tab === tab);
}

/** Pages that are implemented outside the analysis pane. They render without its error banners. */
export type ExternalPage = "simulation" | "journeys" | "numbers";

export function isExternalPage(page: DetailPage): page is ExternalPage {
  return page === "simulation" || page === "journeys" || page === "numbers";
}
