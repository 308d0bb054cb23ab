import { type JSX, useEffect, useRef, useState } from "react";
import { setMonthlyCost } from "#src/core/design/commands/node-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import { costGroup } from "#src/core/design/setting-builders.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorSection } from "./inspector-group.tsx";
import { NodeBill, useBill } from "./node-usage.tsx";
import { groupSettings, searchSettings } from "./setting-groups.ts";
import { SettingInput } from "./setting-input.tsx";
import type { SettingsForm } from "./settings-form.ts";
import { SettingsGroup } from "./settings-group.tsx";

interface AllSettingsProps {
  readonly node: DesignNode;
  readonly form: SettingsForm;
  /** The settings that are already on screen. Only a search lists them again. */
  readonly shown: readonly string[];
  readonly hasCost: boolean;
}

const costOverride = { name: "monthlyCost", title: "Monthly cost override", group: costGroup, help: "price" };

/**
 * Searches a component's settings. Until it gets the focus, it lists only the cost and the groups in which the user
 * set a value.
 */
export function AllSettings({ node, form, shown, hasCost }: AllSettingsProps): JSX.Element {
  const [query, setQuery] = useState("");
  const [isBrowsing, setBrowsing] = useState(false);
  const [editedGroup, setEditedGroup] = useState("");
  const results = useRef<HTMLDivElement>(null);
  const showResults = (): void => void results.current?.scrollIntoView({ block: "start" });
  // biome-ignore lint/correctness/useExhaustiveDependencies: The field sticks to the bottom, so new results can be out of view.
  useEffect(() => (isBrowsing ? showResults() : undefined), [isBrowsing, query]);
  const userValues = userSettings(node);
  const groups = new Map(groupSettings(form.fields, shown));
  const bill = useBill(node.id);
  const costFields = groups.get(costGroup) ?? [];
  // Cost goes last, next to the metrics.
  if (groups.delete(costGroup) || hasCost || bill !== null) groups.set(costGroup, costFields);
  const billProps = bill && { summary: bill.total, result: <NodeBill node={node} bill={bill} />, isHidden: false };
  const matches =
    query.trim() === "" ? null : searchSettings([...form.fields, ...(hasCost ? [costOverride] : [])], query);
  return (
    <>
      <div className={styles["search"]}>
        <SearchField
          label="All settings"
          placeholder="All settings"
          value={query}
          onChange={setQuery}
          inputProps={{ onFocus: () => setBrowsing(true), onClick: showResults }}
        />
      </div>
      <div ref={results} className={styles["results"]} data-searching={matches !== null}>
        <p role="status" className={styles["quiet"]}>
          {matches && (matches.length === 0 ? "No settings match." : formatQuantity(matches.length, "setting"))}
        </p>
        {matches === null
          ? [...groups].map(([title, fields]) => (
              // A group must not disappear under the user when its last value is reset.
              <div key={title} onFocusCapture={() => setEditedGroup(title)}>
                <SettingsGroup
                  form={form}
                  title={title}
                  fields={fields}
                  {...(fields.length === 0 && { summary: costOverride.title })}
                  isHidden={!isBrowsing && title !== editedGroup && !fields.some(({ name }) => name in userValues)}
                  {...(title === costGroup && billProps)}
                >
                  {title === costGroup && hasCost ? <CostOverride node={node} /> : null}
                </SettingsGroup>
              </div>
            ))
          : unique(matches.map(({ group }) => group)).map((title) => (
              <InspectorSection key={title} title={title || "More settings"}>
                {matches
                  .filter(({ group }) => group === title)
                  .map(({ name }) =>
                    name === costOverride.name ? (
                      <CostOverride key={name} node={node} />
                    ) : (
                      <SettingInput key={name} form={form} name={name} />
                    ),
                  )}
              </InspectorSection>
            ))}
      </div>
    </>
  );
}

function CostOverride({ node }: Pick<AllSettingsProps, "node">): JSX.Element {
  const { run } = useSessionCommands();
  const set = (monthlyCost: number | null): string | null =>
    run(`Set cost of ${recordName(node)}`, setMonthlyCost, { id: node.id, monthlyCost }, `${node.id} cost`);
  return (
    <FieldRow>
      <NumberField
        label={costOverride.title}
        unit="$"
        min={0}
        value={node.monthlyCost ?? null}
        placeholder="none"
        isUnitHidden={node.monthlyCost === undefined}
        onCommit={set}
        onClear={() => set(null)}
      />
    </FieldRow>
  );
}
