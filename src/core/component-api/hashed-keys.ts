import * as v from "valibot";
import { optionalQuantity, positiveCount, settingPath } from "#src/core/design/setting-builders.ts";
import type { KeySpread } from "./kind.ts";

/** Key distribution settings for component types that hash keys. They have no effect unless `keySkew` is set. */
export function hashedKeysSettings(targetsLabel: string) {
  return v.pipe(
    v.object({
      keys: optionalQuantity({
        title: "Number of keys",
        ...positiveCount,
        maximum: 1e15,
        help: `Number of distinct keys distributed across ${targetsLabel}. Used with key skew.`,
        group: "Keys",
        advanced: true,
      }),
      keySkew: optionalQuantity({
        title: "Key skew",
        unit: "factor",
        minimum: 0,
        maximum: 10,
        help: `Zipf exponent of key popularity. Keys are hashed across ${targetsLabel}, and the one with the hottest key limits throughput. If not set, load is even.`,
        group: "Keys",
        advanced: true,
      }),
    }),
    v.rawCheck(({ dataset, addIssue }) => {
      if (!dataset.typed || dataset.value.keySkew === null || dataset.value.keys !== null) return;
      addIssue({
        message: "Key skew requires the number of keys.",
        expected: "a value for keys, the number of distinct keys",
        path: settingPath(dataset.value, "keySkew"),
      });
    }),
  );
}

/** Returns null if the skew or key count isn't set. */
export function keySpreadOf(
  { keys, keySkew }: { readonly keys: number | null; readonly keySkew: number | null },
  pointsPerTarget: number | null,
): KeySpread | null {
  return keySkew === null || keys === null ? null : { keyCount: keys, skew: keySkew, pointsPerTarget };
}
