import { defineNullableSlice } from "./ui-store.ts";

/** The save status of the file that `plimsoll open --watch` links to the design, or null if there's none. */
export const fileStatusSlice = defineNullableSlice<{ readonly label: string; readonly problem?: string }>();
