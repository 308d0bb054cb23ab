import type { ReactNode } from "react";
import { ComparisonTable } from "#src/editor/shared/comparison/comparison-table.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./present.module.css";
import { useSlideComparison } from "./use-slide-comparison.ts";

/** Covers the canvas with each proposal's result and the table that compares them. */
export function ComparisonSlide({ name }: { readonly name: string }): ReactNode {
  const comparison = useSlideComparison();
  return (
    <section className={styles["comparison"]} aria-label="Slide">
      <div aria-live="polite">
        <h2>{name}</h2>
        {comparison?.options.map(({ id, headline }) => (
          <p key={id} className={styles["result"]}>
            <b>{isolateRtl(headline.summary)}.</b> {isolateRtl(headline.detail)}
          </p>
        ))}
        {comparison === undefined && <p>Comparing…</p>}
        {comparison === null && <p>Couldn't compare the proposals. To try again, open this slide again.</p>}
      </div>
      {comparison && (
        <div className={styles["table"]}>
          <ComparisonTable comparison={comparison} />
        </div>
      )}
    </section>
  );
}
