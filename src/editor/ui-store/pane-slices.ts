import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { FindingRef } from "#src/core/design/document.ts";
import type { FailureExtent } from "#src/core/design/failure-answers.ts";
import type { AnalysisSection } from "#src/editor/session/pane-pages.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, defineSlice, uiStore } from "./ui-store.ts";

/**
 * The component that the risk list is filtered to. The ID is wrapped in an object, so that setting the same ID again
 * still expands the first risk.
 */
export const findingsNodeSlice = defineNullableSlice<{ readonly id: string }>();

/** Opens the risk list, filtered to one component. Passing null clears the filter without opening the list. */
export function showFindingsOf(session: Session, nodeId: string | null): void {
  uiStore(session).set(findingsNodeSlice, nodeId === null ? null : { id: nodeId });
  if (nodeId !== null) session.showPage("risks");
}

/** The risk that was last expanded or collapsed in the Risks tab. Each new object moves the focus to that risk. */
export const toggledRiskSlice = defineNullableSlice<{ readonly key: string; readonly isExpanded: boolean }>();

/** Opens the Risks tab with one risk expanded. */
export function showRisk(session: Session, risk: FindingRef): void {
  uiStore(session).set(findingsNodeSlice, null);
  uiStore(session).set(toggledRiskSlice, { key: findingKey(risk), isExpanded: true });
  session.showPage("risks");
}

/** The ID of the journey that the canvas highlights and the analysis tabs show. Null if none is selected. */
export const selectedJourneySlice = defineNullableSlice<string>();

/** The ID of the selected journey's row, if only one of its services is selected. Read it with `selectedRowOf`. */
export const selectedServiceRowSlice = defineNullableSlice<string>();

/** The collapsible sections of the analysis pane that are expanded. */
export const expandedSectionsSlice = defineSlice<Partial<Record<AnalysisSection, boolean>>>(() => ({}));

export interface DrillView {
  readonly page: "answers" | "checklist" | "practice";
  /** The ID of the component or location that fails. Null picks the one whose failure has the most impact. */
  readonly node: string | null;
  /** Whether one instance or the whole component fails. Null picks the smallest failure. */
  readonly extent: FailureExtent | null;
}

/** Null while the failure drill dialog is closed. */
export const drillSlice = defineNullableSlice<DrillView>();

export function showDrill(session: Session, view: DrillView | null): void {
  uiStore(session).set(drillSlice, view);
}

export type ShareTabId = "link" | "together" | "picture" | "report" | "file" | "tools";

/** The tab that the share dialog opens on. Null closes it. */
export const shareDialogSlice = defineNullableSlice<ShareTabId>();

export function showShareDialog(session: Session, tab: ShareTabId | null): void {
  uiStore(session).set(shareDialogSlice, tab);
}
