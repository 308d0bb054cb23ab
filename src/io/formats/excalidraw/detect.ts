/** Matches an Excalidraw scene, a selection copied from Excalidraw, and an SVG image that embeds a scene. */
export function detect(text: string): boolean {
  if (/^\s*</.test(text)) return text.includes("payload-type:application/vnd.excalidraw+json");
  return /^\s*\{/.test(text) && /"type"\s*:\s*"excalidraw(?:(?:-api)?\/clipboard)?"/.test(text);
}
