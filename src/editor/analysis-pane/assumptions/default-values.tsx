import { useState } from "react";
import { catalog } from "#library/catalog.ts";
import { describeKeyAssumption } from "#src/core/assumptions/sensitivity/describe-key-assumption.ts";
import type { KeyAssumption } from "#src/core/assumptions/sensitivity/key-assumptions.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import pane from "../pane.module.css";
import type { SupportingAnalysisState } from "../use-supporting-analysis.ts";
import { AssumptionSection } from "./assumption-section.tsx";
import { DefaultValueRow } from "./default-value-row.tsx";
import styles from "../tabs.module.css";

const keyOf = ({ of, id, setting }: KeyAssumption): string => `${of} ${id} ${setting}`;

/** Lists the default values that most affect whether the design meets its SLOs. */
export function DefaultValues({ analysisState }: { readonly analysisState: SupportingAnalysisState }) {
  const design = useSession((state) => state.design);
  const { analysis, isCurrent, hasFailed, staleLoad, refresh } = analysisState;
  // Typing a value would remove the row from this list of defaults, so pin the row until it loses focus.
  const [pinned, setPinned] = useState<{ readonly assumption: KeyAssumption; readonly index: number } | null>(null);
  const newest = analysis?.deciding ?? [];
  const others = newest.filter((assumption) => pinned === null || keyOf(assumption) !== keyOf(pinned.assumption));
  const values = pinned === null ? newest : others.toSpliced(pinned.index, 0, pinned.assumption).slice(0, 3);
  return (
    <AssumptionSection title="Default values" count={values.length}>
      <div data-rests-on tabIndex={-1} aria-busy={!isCurrent && !hasFailed && staleLoad === null}>
        {staleLoad === null ? null : (
          <p className={styles["quiet"]}>
            Analyzed at {formatMultiple(staleLoad)} peak load.{" "}
            <button
              type="button"
              className={pane["inline"]}
              onClick={({ currentTarget }) => {
                currentTarget.closest<HTMLElement>("[data-rests-on]")?.focus({ preventScroll: true });
                refresh();
              }}
            >
              Rerun at the current load
            </button>
          </p>
        )}
        {values.length > 0 ? null : (
          <p className={styles["quiet"]}>
            {analysis !== null
              ? "None of the tested defaults affects the verdict."
              : hasFailed
                ? "The analysis of default values failed."
                : "Testing other values."}
          </p>
        )}
        <ul className={styles["unstated"]}>
          {values.map((assumption, index) => {
            const text = describeKeyAssumption(design, catalog, assumption);
            return text === null ? null : (
              <DefaultValueRow
                key={keyOf(assumption)}
                assumption={assumption}
                text={text}
                onEnter={() => setPinned({ assumption, index })}
                onLeave={() => setPinned(null)}
              />
            );
          })}
        </ul>
      </div>
    </AssumptionSection>
  );
}
