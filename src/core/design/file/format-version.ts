import { integerIn } from "../schema-builders.ts";

/** The design format that Plimsoll writes. `upgradeDesign` converts the earlier ones. */
export const currentVersion = 2;

export const versionSchema = integerIn({ least: 1, most: currentVersion });

export function isKnownVersion(value: unknown): value is number {
  return Number.isInteger(value) && Number(value) >= 1 && Number(value) <= currentVersion;
}
