import type { Risk } from "#src/core/results/risk.ts";
import type { CardTag } from "./card-appearance.ts";

/** An icon on a 24 × 24 grid. `mark` is a stroke inside `outline`. */
export interface CardIcon {
  readonly outline: string;
  readonly mark: string;
}

const circle = "M12 2a10 10 0 1 0 0 20a10 10 0 1 0 0-20Z";
const circleAlert: CardIcon = { outline: circle, mark: "M12 7.5v5M12 16.4v.1" };
const triangleAlert: CardIcon = { outline: "M12 3 22.5 21h-21Z", mark: "M12 10v4M12 17.6v.1" };

/** Only high and critical risks have an icon. They differ in shape, so that color isn't the only indicator. */
export const riskIcons: Readonly<Partial<Record<Risk["severity"], CardIcon>>> = {
  critical: { outline: "M8 2h8l6 6v8l-6 6H8l-6-6V8Z", mark: circleAlert.mark },
  high: triangleAlert,
};

export const tagIcons: Readonly<Record<CardTag, CardIcon>> = {
  Overloaded: circleAlert,
  Degraded: triangleAlert,
  Changed: { outline: "M20 7H4l4-4", mark: "M4 17h16l-4 4" },
  Down: { outline: "M6 6.5a9 9 0 1 0 12 0", mark: "M12 2.5v9" },
};
