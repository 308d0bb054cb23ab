export const paperSizes = ["a4", "letter"] as const;
export type PaperSize = (typeof paperSizes)[number];
export const defaultPaperSize: PaperSize = "a4";

export const paperTitles: Readonly<Record<PaperSize, string>> = { a4: "A4", letter: "Letter" };

/**
 * The text area in points. It has the same width on both paper sizes, and the height is that of Letter, which is
 * shorter. One document therefore fits either size.
 */
export const textArea = { width: 510, height: 706 } as const;

/** Page margins in points. A4 is 595.28 × 841.89, and Letter is 612 × 792. */
export const pageMargins = { top: 40, bottom: 46, side: { a4: 42.6, letter: 51 } } as const;

/** Font sizes in points. Nothing in a report may be smaller than 7 pt. */
export const fontSizes = {
  title: 19,
  heading: 11.5,
  verdict: 11.5,
  metric: 15,
  body: 9,
  table: 8.25,
  note: 7.5,
} as const;

/** The distance between baselines, as a multiple of the font size. */
export const lineHeight = 1.35;
