import { withNoBreakNumbers } from "#src/core/util/no-break-numbers.ts";
import { type Span, textOf } from "../text/markdown.ts";
import { safetyFactor, textWidth } from "./text-width.ts";
import { breakLines, isRightToLeft, isWithinWord } from "./wrap-text.ts";

/** A span within one line. Its width includes the safety factor of `textWidth`. */
export interface Run extends Span {
  readonly width: number;
}

export interface WrappedLine {
  readonly runs: readonly Run[];
  readonly width: number;
  readonly isRightToLeft: boolean;
  /** True if the previous line has the start of this line's first word. */
  readonly continuesWord?: boolean;
}

/** `scale` and `padding` are relative to the surrounding font size. Every family has a 0.6 em advance, or nearly. */
export const codeFont = {
  family: "'DejaVu Sans Mono', Menlo, 'Cascadia Mono', 'Lucida Console', monospace",
  scale: 0.88,
  padding: 0.25,
} as const;

function spanWidth({ text, isCode, isBold }: Span, size: number): number {
  if (!isCode) return textWidth(text, size, isBold ? 600 : 400);
  // Scripts after Cyrillic come from a fallback font.
  const others = text.replace(/[ -\u04ff]/g, "");
  const ems = 0.6 * (text.length - others.length) * safetyFactor + textWidth(others, 1);
  return (ems * codeFont.scale + 2 * codeFont.padding) * size;
}

/** Wraps styled text at the same places as `wrapText`, and keeps its line breaks. */
export function wrapSpans(spans: readonly Span[], size: number, width: number): readonly WrappedLine[] {
  let paragraph: Span[] = [];
  const paragraphs = [paragraph];
  for (const span of spans) {
    const shown = span.isCode ? span.text : withNoBreakNumbers(textOf([span]));
    for (const [index, text] of shown
      .replaceAll("\t", "    ")
      .split(/\r\n?|\n/)
      .entries()) {
      if (index > 0) {
        paragraph = [];
        paragraphs.push(paragraph);
      }
      paragraph.push({ ...span, text });
    }
  }
  return paragraphs.flatMap((each) => wrapLine(each, size, width));
}

function wrapLine(spans: readonly Span[], size: number, maxWidth: number): readonly WrappedLine[] {
  const whole = spans.map(({ text }) => text).join("");
  const isRtl = isRightToLeft(whole);
  const measure = (line: string, start: number): WrappedLine => {
    const runs: Run[] = [];
    let [offset, width] = [-start, 0];
    for (const span of spans) {
      const text = line.slice(Math.max(0, offset), Math.max(0, offset + span.text.length));
      offset += span.text.length;
      if (text === "") continue;
      const run = { ...span, text, width: spanWidth({ ...span, text }, size) };
      runs.push(run);
      width += run.width;
    }
    return { runs, width, isRightToLeft: isRtl };
  };
  const single = measure(whole.trimEnd(), 0);
  if (single.width <= maxWidth) return [single];
  // Each word measures its whole line again, so the length limit bounds the time.
  const lines = breakLines(whole, (line, start) => line.length < 400 && measure(line, start).width <= maxWidth);
  return lines.map(({ text, start }) => ({ ...measure(text, start), continuesWord: isWithinWord(whole, start) }));
}
