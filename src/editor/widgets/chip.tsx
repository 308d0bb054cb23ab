import { Check, CircleHelp, CircleSlash, TriangleAlert, X } from "lucide-react";
import type { ComponentType, ReactNode } from "react";
import type { GaugeState } from "./charts/gauge.tsx";
import styles from "./chip.module.css";
import { classNames } from "./class-names.ts";
import { VisuallyHidden } from "./visually-hidden.tsx";

interface ChipProps {
  readonly state: GaugeState;
  readonly children: ReactNode;
}

const STATUS_STYLES: Readonly<
  Record<GaugeState, { readonly Icon: ComponentType<{ readonly "aria-hidden": "true" }>; readonly statusText: string }>
> = {
  ok: { Icon: Check, statusText: "met" },
  near: { Icon: TriangleAlert, statusText: "near the limit" },
  over: { Icon: X, statusText: "missed" },
  failed: { Icon: CircleSlash, statusText: "failed" },
  unknown: { Icon: CircleHelp, statusText: "unknown" },
};

/** Shows the status of an SLO or limit with an icon, a color, and text for screen readers. */
export function Chip({ state, children }: ChipProps) {
  const { Icon, statusText } = STATUS_STYLES[state];
  return (
    <span className={classNames(styles["chip"], state !== "unknown" && styles[state])}>
      <Icon aria-hidden="true" />
      {children}
      <VisuallyHidden>, {statusText}</VisuallyHidden>
    </span>
  );
}
