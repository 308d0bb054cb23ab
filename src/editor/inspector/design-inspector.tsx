import { Fragment } from "react";
import { computeEstimates } from "#src/analysis/planning/estimates/compute-estimates.ts";
import type { EstimateRow } from "#src/analysis/planning/estimates/estimate-row.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { designName, toStoredName } from "#src/core/design/names.ts";
import { requirementFields } from "#src/core/design/requirements.ts";
import { RequirementFields } from "#src/editor/shared/requirement-fields.tsx";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { DataModelGroups } from "./data-model-groups.tsx";
import { FieldRow } from "./field-row.tsx";
import { EmptyGroups, InspectorGroup, InspectorSection } from "./inspector-group.tsx";
import styles from "./journey-inspector.module.css";

/** Edits the design's name and its requirements, with the estimates that follow from them. */
export function DesignInspector() {
  const design = useDesign();
  const name = useSession((state) => designName(state.stored));
  const { run } = useSessionCommands();
  const rows = computeEstimates(design.requirements, null).flatMap((group) => group.rows);
  const estimates = (...ids: readonly string[]): readonly EstimateRow[] => rows.filter(({ id }) => ids.includes(id));
  return (
    <>
      <FieldRow isWide>
        <TextField
          label="Design name"
          value={design.name === defaultDesignName ? "" : name}
          placeholder={name}
          onCommit={(text) => run("Rename design", renameDesign, { name: toStoredName(text) })}
        />
      </FieldRow>
      <InspectorSection title="SLOs and budget">
        <div className={styles["fields"]}>
          <RequirementFields heading="SLOs and budget" isShort />
        </div>
      </InspectorSection>
      <InspectorSection title="Deployment">
        <div className={styles["fields"]}>
          <RequirementFields heading="Deployment" />
        </div>
      </InspectorSection>
      <RequirementGroup
        heading="Traffic"
        estimates={estimates("average-rate", "peak-rate")}
        prompt="Enter daily users and requests per user to estimate the average and peak rates."
      />
      <RequirementGroup
        heading="Data and shards"
        estimates={estimates("bytes-a-day", "bytes-kept")}
        prompt="Enter records per day and record size to estimate storage."
      />
      <DataModelGroups design={design} />
      <EmptyGroups />
    </>
  );
}

interface RequirementGroupProps {
  readonly heading: string;
  /** The last estimate summarizes the folded group. */
  readonly estimates: readonly EstimateRow[];
  readonly prompt: string;
}

function RequirementGroup({ heading, estimates, prompt }: RequirementGroupProps) {
  const last = estimates.at(-1);
  const { requirements } = useDesign();
  const isEmpty = requirementFields.every(({ group, name }) => group !== heading || requirements[name] === undefined);
  return (
    <InspectorGroup title={heading} summary={last && `${last.title}: ${last.text}`} isEmpty={isEmpty}>
      <RequirementFields heading={heading} isShort />
      {last === undefined ? (
        <p className={styles["note"]}>{prompt}</p>
      ) : (
        <dl className={styles["estimates"]}>
          {estimates.map(({ id, title, text }) => (
            <Fragment key={id}>
              <dt>{title}</dt>
              <dd>{text}</dd>
            </Fragment>
          ))}
        </dl>
      )}
    </InspectorGroup>
  );
}
