export const imageThemes = ["light", "dark"] as const;
export const imageBackgrounds = ["canvas", "white", "transparent"] as const;

export type ImageTheme = (typeof imageThemes)[number];
export type ImageBackground = (typeof imageBackgrounds)[number];

export const defaultBackground = (theme: ImageTheme): ImageBackground => (theme === "dark" ? "canvas" : "white");
