import type { Risk } from "#src/core/results/risk.ts";

/** An icon on a 24 × 24 grid. `mark` is a stroke inside `outline`. */
export interface CardIcon {
  readonly outline: string;
  readonly mark: string;
}

const triangleAlert: CardIcon = { outline: "M12 3 22.5 21h-21Z", mark: "M12 10v4M12 17.6v.1" };

/** Only high and critical risks have an icon. They differ in shape, so that color isn't the only indicator. */
export const riskIcons: Readonly<Partial<Record<Risk["severity"], CardIcon>>> = {
  critical: { outline: "M8 2h8l6 6v8l-6 6H8l-6-6V8Z", mark: "M12 7.5v5M12 16.4v.1" },
  high: triangleAlert,
};
