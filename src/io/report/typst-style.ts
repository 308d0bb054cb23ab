import { palettes } from "#src/analysis/appearance/palette.ts";
import { slashUnitPattern } from "./block-format.ts";
import { diagramPageMargin, fontSizes, lineHeight, type PaperSize, pageMargins, warningWidth } from "./page-layout.ts";

const colors = Object.entries(palettes.light).map(([name, color]) => `${name}: rgb("${color}")`);
const { title, heading, verdict, metric, body, table, note } = fontSizes;

/** Inter's baseline is this far below the middle of a line, in em. */
const baselineOffset = 0.364;
const descent = (lineHeight / 2 - baselineOffset).toFixed(3);

/** Returns the PDF's Typst styles, with one function per block type. Lines and spacing match `report-style.ts`. */
export const typstStyle = (paper: PaperSize, hasAttachment: boolean): string => `
#let palette = (${colors.join(", ")})
#let quiet(body) = text(size: ${note}pt, fill: palette.muted, body)
#set text(
  font: ("Inter", "DejaVu Sans"), size: ${body}pt, fill: palette.ink, lang: "en", features: (calt: 0),
  top-edge: ${(lineHeight / 2 + baselineOffset).toFixed(3)}em, bottom-edge: -${descent}em,
)
#set strong(delta: 200)
#set par(leading: 0pt, spacing: 6pt)
#set list(spacing: 3pt)
#set page(
  paper: "${paper === "letter" ? "us-letter" : paper}",
  margin: (x: ${pageMargins.side[paper]}pt, top: ${pageMargins.top}pt, bottom: ${pageMargins.bottom}pt),
  footer: context quiet(grid(columns: (1fr, auto), gutter: 12pt, block(height: ${lineHeight}em, clip: true, document.title), [
    ${hasAttachment ? "Design file attached ·" : ""} Page #counter(page).display() of #counter(page).final().first()
  ])),
)
#show regex(${JSON.stringify(slashUnitPattern)}): it => box(baseline: ${descent}em, it)
#show heading: set text(weight: 600, size: ${body}pt)
#show heading: set block(above: 10pt, below: 4pt)
#show heading.where(level: 1): set text(size: ${title}pt)
#show heading.where(level: 1): set block(below: 0pt)
#show heading.where(level: 2): set text(size: ${heading}pt)
#show heading.where(level: 2): set block(above: 14pt)
#let subtitle(body) = par(quiet(body))
#let verdict(body) = par(text(size: ${verdict}pt, body))
#let banner(color, label, headline, detail, warning: none) = block(above: 8pt, breakable: false, layout(area => {
  let panels = ((area.width - if warning == none { 0pt } else { ${warningWidth + 6}pt }, color, grid(
    columns: (auto, 1fr), gutter: 10pt, align: horizon,
    block(inset: (x: 8pt, y: 4pt), radius: 3pt, fill: color, text(size: ${verdict}pt, weight: 600, fill: white, upper(label))),
    [#text(size: ${verdict}pt, weight: 600, headline)#if detail != "" [\\ #detail]],
  )),)
  if warning != none {
    let (color, headline, detail) = warning
    panels.push((${warningWidth}pt, color, text(size: ${note}pt)[#text(size: ${verdict}pt, weight: 600, fill: color, headline)\\ #detail]))
  }
  let panel(height, (width, color, body)) = block(
    width: width, height: height, inset: (x: 10pt, y: 8pt), radius: 5pt, fill: color.lighten(92%), align(horizon, body),
  )
  let height = calc.max(..panels.map(item => measure(panel(auto, item)).height))
  grid(columns: panels.len(), gutter: 6pt, ..panels.map(item => panel(height, item)))
}))
#let tiles(..items) = layout(area => {
  let count = items.pos().len()
  let tile(height, (label, value, unit, likely, explanation, color)) = block(
    width: (area.width - (count - 1) * 6pt) / count, height: height, inset: (x: 8pt, y: 6.5pt), radius: 5pt, stroke: 0.75pt + palette.line,
    [#quiet(label) \\ #text(size: ${metric}pt, weight: 600, value) #unit \\ #if likely != "" { quiet(likely); linebreak() }#text(size: ${note}pt, fill: color, explanation)],
  )
  let height = calc.max(..items.pos().map(item => measure(tile(auto, item)).height))
  grid(columns: count, gutter: 6pt, ..items.pos().map(item => tile(height, item)))
})
#let bar(label, value, ..segments) = block(breakable: false, {
  set text(size: ${table}pt)
  grid(columns: (1fr, 1fr), gutter: 8pt, strong(label), align(right, value))
  if segments.pos().len() > 0 {
    block(width: 100%, radius: 2pt, clip: true, spacing: 2pt, stack(dir: ltr, ..segments.pos().map(
      ((width, color, _)) => rect(width: width, height: 7pt, fill: color, stroke: (right: 1.5pt + white)),
    )))
    quiet(segments.pos().map(((_, color, name)) => [#box(width: 5pt, height: 5pt, radius: 1pt, fill: color)~#name]).join(h(10pt)))
  }
})
#let cell(body, note, is-strong, color, meter) = {
  if color != none { text(weight: 600, fill: color, body) } else if is-strong { strong(body) } else { body }
  if meter != none {
    h(5pt)
    box(width: 44pt, height: 5pt, radius: 2pt, clip: true, fill: palette.track, align(left, rect(
      width: meter, height: 5pt, fill: if color == none { palette.load } else { color },
    )))
  }
  if note != "" [\\ #quiet(note)]
}
#let rows(widths, sides, is-breakable, is-short, head, ..cells) = {
  set text(size: if head.len() > 7 { ${note}pt } else { ${table}pt })
  set table.cell(breakable: is-breakable)
  block(breakable: not is-short, table(
    columns: widths, align: (x, y) => sides.at(x) + if y == 0 { bottom } else { top },
    inset: (x, _) => (
      left: if x > 0 and sides.at(x) == left and sides.at(x - 1) == right { 8pt } else { 0pt },
      right: if x + 1 == head.len() { 0pt } else { 8pt },
      y: 3pt,
    ),
    stroke: (x: none, top: none, bottom: 0.5pt + palette.line),
    table.header(..head.map(title => quiet(text(weight: 600, title)))), ..cells,
  ))
}
#let diagram-page(is-landscape, body) = page(
  flipped: is-landscape, margin: (bottom: ${pageMargins.bottom}pt, rest: ${diagramPageMargin}pt), body,
)
#let drawing(file, alt, width) = align(center, image(file, alt: alt, width: width))
`;
