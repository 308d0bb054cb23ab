import { ChevronRight } from "lucide-react";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { SeverityIcon } from "./severity-icon.tsx";
import findings from "./findings.module.css";

export function FindingLink({ risk, onClick }: { readonly risk: Risk; readonly onClick: () => void }) {
  return (
    <button type="button" className={findings["finding"]} onClick={onClick}>
      <SeverityIcon severity={risk.severity} />
      <span>{isolateRtl(risk.title)}</span>
      <ChevronRight size={14} aria-hidden="true" />
    </button>
  );
}
