/** True under `npm run prove`, which runs tests at full size. Every other command, including CI, uses small samples. */
export const isFullSize: boolean = process.env["PLIMSOLL_PROVE"] === "full";

/** Returns `full` under `npm run prove`, and `small` otherwise. */
export function bySize<Value>(sizes: { readonly small: Value; readonly full: Value }): Value {
  return isFullSize ? sizes.full : sizes.small;
}

/** Returns every case at full size, and every `step`th case at small size. */
export function sampleOf<Case>(cases: readonly Case[], step: number): readonly Case[] {
  return isFullSize ? cases : cases.filter((_, index) => index % step === 0);
}

export function range(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index);
}
