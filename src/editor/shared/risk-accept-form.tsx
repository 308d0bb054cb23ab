import { useEffect, useRef } from "react";
import { acceptFinding } from "#src/core/design/commands/accept-finding.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { useDraftText } from "#src/editor/widgets/use-draft-text.ts";
import styles from "./risk-card.module.css";

interface RiskAcceptFormProps {
  readonly risk: Risk;
  readonly onAccepted: () => void;
  readonly onCancel: () => void;
}

export function RiskAcceptForm({ risk, onAccepted, onCancel }: RiskAcceptFormProps) {
  const session = useSessionCommands();
  const [reason, setReason] = useDraftText(`accept ${risk.rule} ${risk.at.join(" ")}`);
  const formRef = useRef<HTMLFormElement>(null);
  useEffect(() => formRef.current?.querySelector("textarea")?.focus(), []);
  const isBlank = reason.trim() === "";
  function accept(): void {
    const finding = { rule: risk.rule, at: risk.at };
    if (!session.runOrNotify("Accept risk", acceptFinding, { finding, title: risk.title, reason })) return;
    setReason(null);
    onAccepted();
  }
  return (
    <form
      ref={formRef}
      className={styles["form"]}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isBlank) accept();
      }}
    >
      <TextField
        label="Reason for accepting this risk"
        hint="Saved with the design and shown in reports."
        value={reason}
        multiline
        maxLength={limits.textFieldLength}
        onCommit={setReason}
      />
      <div className={styles["actions"]}>
        <Button variant="primary" size="small" type="submit" disabled={isBlank}>
          Accept
        </Button>
        <Button size="small" onClick={onCancel}>
          Cancel
        </Button>
      </div>
    </form>
  );
}
