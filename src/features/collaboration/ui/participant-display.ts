import type { CSSProperties } from "react";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import type { AccessLevel, Participant } from "#src/features/collaboration/model/messages.ts";

export const accessOptions = labeledOptions<AccessLevel>({ look: "Can view", point: "Can point", draw: "Can edit" });

export function participantName({ name, number }: Pick<Participant, "name" | "number">): string {
  return name.trim() || (number === 0 ? "Host" : `Guest ${number}`);
}

/**
 * Participant colors, as [light theme, dark theme]. They differ from the utilization colors, and text in the panel
 * color is legible on each.
 */
const colors = [
  ["#6d28d9", "#b79cff"],
  ["#0f766e", "#4fd1c0"],
  ["#a21caf", "#f0a0f5"],
  ["#3f6212", "#a9d46a"],
  ["#475569", "#b6c2d0"],
  ["#155e75", "#7fd4ee"],
] as const;

/** Sets the CSS variable `--person` to the participant's color. Always show the name along with the color. */
export function participantStyle(number: number): CSSProperties {
  const [light, dark] = colors[number % colors.length] ?? colors[0];
  return { "--person": `var(--in-light, ${light}) var(--in-dark, ${dark})` } as CSSProperties;
}
