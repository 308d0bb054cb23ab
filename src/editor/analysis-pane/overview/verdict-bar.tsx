import { ChevronRight } from "lucide-react";
import type { ReactElement } from "react";
import { leadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useDesign, useHeadline, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { describeMissingReport } from "./answer.tsx";
import styles from "./verdict-bar.module.css";

/** Shows Overview's title above the canvas, and opens Overview. */
export function VerdictBar(): ReactElement | null {
  const session = useSessionCommands();
  const design = useDesign();
  const headline = useHeadline();
  const reason = useSession(describeMissingReport);
  const hasMetrics = useSession(shouldShowMetrics);
  if (!hasMetrics) return null;
  const lead = headline && leadSentence(design, headline);
  return (
    <section className={styles["verdict"]} aria-label="Verdict" data-tone={lead?.tone}>
      <button type="button" onClick={() => session.showPage("overview")}>
        <span>{isolateRtl(lead?.title ?? `${reason}.`)}</span>
        <ChevronRight size={18} aria-hidden />
      </button>
    </section>
  );
}
