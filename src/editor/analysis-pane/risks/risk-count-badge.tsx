import { confirmedRisks } from "#src/core/findings/confirmed-risks.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";

export function RiskCountBadge() {
  const count = useSession((state) => confirmedRisks(state.report?.risks ?? []).length);
  return count === 0 ? null : <Badge tone="over">{count}</Badge>;
}
