import { defineNullableSlice, defineSlice } from "./ui-store.ts";

/** The save status of the file that `plimsoll open --watch` links to the design, or null if there's none. */
export const fileStatusSlice = defineNullableSlice<{ readonly label: string; readonly problem?: string }>();

/** The parts of the design that a watched text file lacks, such as "layout" and "notes". */
export const browserOnlySlice = defineSlice<readonly string[]>(() => []);
