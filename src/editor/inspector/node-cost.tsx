import { setMonthlyCost } from "#src/core/design/commands/set-monthly-cost.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";

export function NodeCost({ node }: { readonly node: DesignNode }) {
  const { run } = useSessionCommands();
  const computed = useSession((state) => state.report?.nodes.find(({ id }) => id === node.id)?.monthlyCost ?? null);
  const set = (monthlyCost: number | null): string | null =>
    run(`Set cost of ${node.name ?? node.id}`, setMonthlyCost, { id: node.id, monthlyCost }, `${node.id} cost`);
  return (
    <NumberField
      label="Monthly cost override"
      unit="$"
      min={0}
      value={node.monthlyCost ?? null}
      placeholder={computed === null ? "no estimate" : `${formatMoney(computed)} estimated`}
      onCommit={set}
      onClear={() => set(null)}
    />
  );
}
