import type { ReactElement } from "react";
import { catalog } from "#library/catalog.ts";
import { userValueOf } from "#src/analysis/assumptions/user-value.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { formatInputRange, likelyMetricNames } from "#src/analysis/metrics/text/likely-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { excluding } from "#src/core/util/collections.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { BackgroundFailure } from "#src/editor/shared/failed-analysis/background-failure.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import type { InputRow } from "../use-likely-ranges.ts";
import styles from "./assumptions.module.css";
import { CalibrateLink, InputField } from "./input-field.tsx";
import type { Assumptions } from "./use-assumptions.ts";
import { useRowsWhileEditing } from "./use-rows-while-editing.ts";

/** Lists the inputs that widen the likely ranges most. */
export function UncertainInputsSection({ design, inputs, status, emptyText }: Assumptions): ReactElement {
  const { rows, listProps } = useRowsWhileEditing(inputs);
  return (
    <PaneSection id="defaults" {...(inputs.length > 0 && { count: inputs.length, aside: "Largest effect first" })}>
      {status === "pending" ? (
        <Skeleton lines={3} />
      ) : status === "failed" ? (
        <BackgroundFailure type="likely" title={emptyText} />
      ) : rows.length === 0 ? (
        <PaneNote>{emptyText}</PaneNote>
      ) : (
        <ol className={styles["inputs"]} aria-busy={status === "outdated"} {...listProps}>
          {rows.map((row) => (
            <Row key={row.key} design={design} input={row} />
          ))}
        </ol>
      )}
    </PaneSection>
  );
}

function Row({ design, input }: { readonly design: Design; readonly input: InputRow }): ReactElement {
  const { of, title, basis, value, unit, metric, source, members = [] } = input;
  const sharedWith = excluding(input.sharedWith, members);
  const isSet = basis !== "range" && userValueOf(design, catalog, input) !== undefined;
  const others =
    of === "node"
      ? summarizeNames(nodeNames(design, sharedWith))
      : formatQuantity(sharedWith.length, "other connection");
  return (
    <li>
      <div>
        <b>{isolateRtl(title)}</b>
        <CalibrateLink input={input} />
        <InputField input={input} />
      </div>
      <p>
        {isSet
          ? `Set by you. It was ${formatSetting(value, unit)}.`
          : `${basis === "range" ? "From" : "Likely"} ${formatInputRange(input)}.`}{" "}
        Mainly affects {likelyMetricNames[metric]}.
      </p>
      <PaneNote>
        {source} {sharedWith.length === 0 ? null : isolateRtl(`The default also applies to ${others}.`)}
      </PaneNote>
    </li>
  );
}
