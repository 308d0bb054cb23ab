import type { Quota } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { SwitchField } from "#src/editor/widgets/switch-field.tsx";
import styles from "./journey-inspector.module.css";

interface QuotaFieldsProps {
  readonly quota: Quota | undefined;
  /** Pass undefined to remove the quota. Returns an error message, or null on success. */
  readonly onWrite: (quota: Quota | undefined) => string | null;
}

const initialQuota: Quota = { requests: 100, windowMs: 60_000, users: 10_000 };
const countFieldProps = { integer: true, min: 1, max: limits.quotaCount } as const;

/** Edits a journey's per-user rate limit. To model user tiers, use one journey per tier. */
export function QuotaFields({ quota, onWrite }: QuotaFieldsProps) {
  return (
    <>
      <SwitchField
        label="Per-user rate limit"
        hint={quota === undefined ? undefined : "Enforced by the first gateway or rate limiter on the path."}
        checked={quota !== undefined}
        onChange={(isLimited) => onWrite(isLimited ? initialQuota : undefined)}
      />
      {quota === undefined ? null : (
        <div className={styles["pair"]}>
          <NumberField
            {...countFieldProps}
            label="Requests per user"
            value={quota.requests}
            onCommit={(requests) => onWrite({ ...quota, requests })}
          />
          <NumberField
            label="Window"
            unit="s"
            min={0}
            value={quota.windowMs / 1000}
            onCommit={(seconds) => onWrite({ ...quota, windowMs: seconds * 1000 })}
          />
          <NumberField
            {...countFieldProps}
            label="Number of users"
            value={quota.users}
            onCommit={(users) => onWrite({ ...quota, users })}
          />
          <NumberField
            label="User skew"
            hint="At 0, all users send equally. At 1, the 10th busiest user sends 10% as much as the busiest."
            min={0}
            value={quota.skew ?? 0}
            onCommit={(skew) => onWrite({ ...quota, skew })}
          />
        </div>
      )}
    </>
  );
}
