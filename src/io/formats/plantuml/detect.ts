/** A C4 diagram is often shared without its `@startuml` line. */
export function detect(text: string): boolean {
  if (/^\s*<(?:svg|\?xml|mxfile)/.test(text)) return false;
  return /^[ \t]*(?:@startuml\b|!include\w* [^\n]{0,300}C4_\w+)/m.test(text);
}
