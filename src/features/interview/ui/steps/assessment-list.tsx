import { Check, Minus, X } from "lucide-react";
import type { ReactElement } from "react";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import type { Assessment } from "#src/features/interview/model/round/assessment.ts";
import { StepSection } from "../step-parts/step-section.tsx";
import styles from "./steps.module.css";

/** Shows the computed items of a step. The checklist shows the self-assessed ones. */
export function AssessmentList({ assessments }: { readonly assessments: readonly Assessment[] }): ReactElement | null {
  const computed = assessments.filter(({ source }) => source === "computed");
  if (computed.length === 0) return null;
  return (
    <StepSection title="Checks" note="Computed">
      <ul className={styles["results"]}>
        {computed.map(({ id, title, isMet, evidence, advice }) => (
          <li key={id} data-met={isMet}>
            {isMet === null ? <Minus /> : isMet ? <Check /> : <X />}
            <div>
              <VisuallyHidden>{isMet === null ? "Not assessed: " : isMet ? "Met: " : "Not met: "}</VisuallyHidden>
              {title}
              <p className={styles["quiet"]}>{evidence}</p>
              {isMet === false && <p className={styles["quiet"]}>{advice}</p>}
            </div>
          </li>
        ))}
      </ul>
    </StepSection>
  );
}
