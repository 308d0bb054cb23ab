/** The pages that the home page links to. Each name is also its route. */
export const homePages = ["designs", "templates", "practice"] as const;

export type HomePage = (typeof homePages)[number];
