/** Matches a draw.io file, a selection copied from draw.io, and an SVG image or HTML page that embeds a diagram. */
export function detect(text: string): boolean {
  if (/^\s*%3Cmx(?:file|GraphModel)/.test(text)) return true;
  return /^\s*</.test(text) && /<mx(?:file|GraphModel)\b|\scontent=["'](?:&lt;|%3C)mxfile|\sdata-mxgraph=/.test(text);
}
