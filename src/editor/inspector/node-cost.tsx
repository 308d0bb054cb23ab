import type { JSX } from "react";
import { setMonthlyCost } from "#src/core/design/commands/node-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { componentCost } from "#src/core/metrics/definitions/cost-metrics.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { FieldRow } from "./field-row.tsx";
import type { SettingsForm } from "./settings-form.ts";
import { SettingsGroup } from "./settings-group.tsx";

interface NodeCostProps {
  readonly node: DesignNode;
  readonly form: SettingsForm;
  /** The type's cost settings. */
  readonly fields: readonly SettingField[];
}

/** Shows a component's monthly cost, including its replicas, and the settings that determine it. */
export function NodeCost({ node, form, fields }: NodeCostProps): JSX.Element {
  const { run } = useSessionCommands();
  const summary = useSession(({ report }) => {
    if (report === null) return "";
    const cost = componentCost(report, node.id);
    return cost === null ? "No estimate" : `${formatMoney(cost)}/month`;
  });
  const set = (monthlyCost: number | null): string | null =>
    run(`Set cost of ${node.name ?? node.id}`, setMonthlyCost, { id: node.id, monthlyCost }, `${node.id} cost`);
  return (
    <SettingsGroup form={form} title="Cost" fields={fields} summary={summary}>
      <FieldRow>
        <NumberField
          label="Monthly cost override"
          unit="$"
          min={0}
          value={node.monthlyCost ?? null}
          placeholder="none"
          isUnitHidden={node.monthlyCost === undefined}
          onCommit={set}
          onClear={() => set(null)}
        />
      </FieldRow>
    </SettingsGroup>
  );
}
