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

export type Orientation = "landscape" | "portrait";

/** The top and side margins in points of a page that has only a diagram. */
export const diagramPageMargin = 28;

/** The area in points that such a page has on both paper sizes. Its height also fits the usual margins. */
export const diagramAreas = {
  landscape: { width: 734, height: 518 },
  portrait: { width: 538, height: 704 },
} as const;

/** The width in points of the warning beside the verdict. */
export const warningWidth = 176;

/** The height limit in points of an image that has no printed size. */
export const maxImageHeight = 420;

/** Font sizes in points. */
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
