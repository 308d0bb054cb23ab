import { useStore } from "zustand";
import { createStore } from "zustand/vanilla";
import type { ReportDocument } from "#src/io/report/document.ts";

export interface PrintPreviewState {
  readonly document: ReportDocument;
  /** True while more of the document is being computed. */
  readonly isLoading: boolean;
  /** Shows the document again, after the user switches to or from the full report. Absent if it has one form. */
  readonly rebuild?: (() => void) | undefined;
}

const store = createStore<PrintPreviewState | null>(() => null);

/** Shows a full-screen print preview. If `complete` is given, the print dialog opens after it resolves. */
export function showPrintPage(
  document: ReportDocument,
  complete?: Promise<ReportDocument>,
  rebuild?: () => void,
): void {
  const preview = { document, isLoading: complete !== undefined, rebuild };
  store.setState(preview, true);
  void complete?.then(
    (completeDocument) => store.getState() === preview && showPrintPage(completeDocument, undefined, rebuild),
  );
}

export const closePrintPage = (): void => store.setState(null, true);

export const usePrintPreview = (): PrintPreviewState | null => useStore(store);
