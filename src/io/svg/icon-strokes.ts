/**
 * Extracts an icon's paths and gives them a literal color, because presentation software renders `currentColor` as
 * black.
 */
export function iconStrokes(icon: string, color: string): string {
  const inside = /<svg[^>]*>([\s\S]*)<\/svg>/.exec(icon)?.[1] ?? "";
  const strokes = inside.replace(/<title>[\s\S]*?<\/title>/, "").trim();
  return `<g fill="none" stroke="${color}" stroke-width="2" stroke-linecap="round" stroke-linejoin="round">${strokes}</g>`;
}
