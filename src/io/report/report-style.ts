import { colorProperties } from "#src/analysis/appearance/palette.ts";
import { toneColors } from "./block-format.ts";
import {
  diagramAreas,
  diagramPageMargin,
  fontSizes,
  lineHeight,
  maxImageHeight,
  type PaperSize,
  pageMargins,
  textArea,
  warningWidth,
} from "./page-layout.ts";

/** Follows the viewer's color scheme on screen and uses light colors in print. */
export const themeStyle = `:root{color-scheme:light dark;${colorProperties("light")}}@media screen and (prefers-color-scheme:dark){:root{${colorProperties("dark")}}}`;

/** Sets up pages with the title and page number in the footer. Escapes every title character to prevent CSS injection. */
export function pageStyle(title: string, paper: PaperSize): string {
  const escaped = [...title].map((char) => `\\${char.codePointAt(0)?.toString(16)} `).join("");
  const { top, bottom, side } = pageMargins;
  const diagramPages = Object.keys(diagramAreas).map(
    (name) => `@page ${name}{size:${paper} ${name};margin:${diagramPageMargin}pt ${diagramPageMargin}pt ${bottom}pt}`,
  );
  return `@page{size:${paper};margin:${top}pt ${side[paper] - 0.5}pt ${bottom}pt;font:${fontSizes.note}pt Inter,"Inter Variable",sans-serif;color:#56636f;@bottom-left{content:"${escaped}"}@bottom-right{content:"Page " counter(page) " of " counter(pages)}}${diagramPages.join("")}`;
}

/** Converts a printed length in points to CSS. On screen, a point is larger, so the report is a magnified page. */
export const points = (length: number): string => `calc(${length}*var(--pt))`;

const { title, heading, verdict, metric, body, table, note } = fontSizes;
const tones = Object.entries(toneColors).map(([tone, color]) => `.${tone}{--tone:var(--${color})}`);

/** Screen and print styles for report blocks. A length in `pt` is converted with `points`. */
export const blockStyle = `${`
*{box-sizing:border-box}
body{margin:0;background:var(--panel)}
main{color:var(--ink);font:400 ${body}pt/${lineHeight} Inter,"Inter Variable",system-ui,sans-serif;print-color-adjust:exact;max-width:${textArea.width + 30}pt;margin:0 auto;padding:24pt 15pt 40pt;overflow-wrap:break-word}
h1{font-size:${title}pt;margin:0}
h2,summary{font-size:${heading}pt;margin:14pt 0 4pt}
h3{font-size:${body}pt;margin:10pt 0 4pt}
h1,h2,h3,b,strong,th,summary{font-weight:600}
p,ul,figure,.scroll{margin:6pt 0}
ul{padding-left:12pt}
li{margin:3pt 0}
small,.subtitle{color:var(--muted);font-size:${note}pt}
small{display:block}
h1+.subtitle{margin-top:0}
.unit{white-space:nowrap}
.verdict{font-size:${verdict}pt}
${tones.join("")}
.banners{display:flex;flex-wrap:wrap;gap:6pt;margin:8pt 0 6pt}
.banner+.banner{flex:1 1 ${warningWidth}pt;font-size:${note}pt}
.banner+.banner strong{color:var(--tone)}
.banner{display:flex;flex:999 1 240pt;min-width:0;align-items:center;gap:10pt;margin:0;padding:8pt 10pt;border-radius:5pt;background:color-mix(in srgb,var(--tone) 8%,var(--panel))}
.banner>b{flex:none;padding:4pt 8pt;border-radius:3pt;background:var(--tone);color:var(--panel);font-size:${verdict}pt;text-transform:uppercase}
.banner>span{min-width:0}
.banner strong{display:block;font-size:${verdict}pt}
.tiles{display:grid;grid-template-columns:repeat(auto-fit,minmax(100pt,1fr));gap:6pt;padding:0;list-style:none}
.tiles li{margin:0;padding:6pt 8pt;border:1px solid var(--line);border-radius:5pt}
.tiles b{font-size:${metric}pt}
.tiles small:last-child{color:var(--tone)}
figure>:is(svg,img){display:block;object-fit:contain;width:100%;height:auto;max-height:${maxImageHeight}pt;margin:0 auto}
figure.sized>:is(svg,img){width:var(--width);max-width:100%;max-height:none}
.choice{display:flex;flex-wrap:wrap;gap:3pt;margin:0;padding:0;border:0}
.choice label{border:1px solid var(--line);border-radius:4pt;padding:3pt 6pt;font-size:${table}pt;cursor:pointer}
.choice input{position:absolute;opacity:0}
.choice label:has(:checked){background:var(--wash);border-color:var(--load)}
.choice label:has(:focus-visible),summary:focus-visible,.scroll:focus-visible{outline:2px solid var(--load);outline-offset:2px}
.scroll{overflow-x:auto}
table{width:100%;border-collapse:collapse;font-size:${table}pt}
table.sized{table-layout:fixed;min-width:400pt}
th,td{text-align:left;vertical-align:top;padding:2.75pt 8pt 2.75pt 0;border-bottom:1px solid var(--line)}
th{color:var(--muted);font-size:${note}pt;vertical-align:bottom}
:is(th,td):last-child{padding-right:0}
.number{text-align:right;font-variant-numeric:tabular-nums}
.number+.text{padding-left:8pt}
td strong{color:var(--tone,inherit)}
.meter{display:inline-flex;width:44pt;height:5pt;margin-left:5pt;border-radius:2pt;overflow:hidden;background:var(--track)}
.meter i{background:var(--tone,var(--load))}
.bars{padding:0;list-style:none}
.bars li{margin:6pt 0}
.bars p{display:flex;justify-content:space-between;gap:8pt;margin:0;font-size:${table}pt}
.bars div{display:flex;gap:1px;height:7pt;margin:2pt 0;border-radius:2pt;overflow:hidden}
.bars small>span{display:inline-block;margin-right:8pt}
.bars small i{display:inline-block;width:5pt;height:5pt;margin-right:3pt;border-radius:1pt}
tr:has(:target){background:var(--wash);outline:2px solid var(--load);outline-offset:-2px}
td>span{scroll-margin-top:40vh}
div>span[id]{scroll-margin-top:4em}
figure a[href]:is(:hover,:focus-visible)>g>rect:first-of-type{stroke:var(--load);stroke-width:2.5}
summary{cursor:pointer}
`.replace(/([\d.]+)pt\b/g, (_, length) => points(Number(length)))}
main,footer{--pt:1.7px}
footer{font-family:Inter,system-ui,sans-serif;text-align:center;padding:0 24px 32px}
@media screen{body>main .landscape figure{margin-inline:min(0px,50% - 47vw)}}
@supports not selector(::details-content){@media print{details.appendix:not([open]){display:none}}}
@media print{
body{background:none}
figure .link{display:none}
main{--pt:1pt;text-rendering:geometricPrecision;max-width:none;padding:0}
details.appendix::details-content{display:contents;content-visibility:visible}
summary{display:block}
.choice,footer{display:none}
tr,figure,li,.plate,.banners,.unbroken,h2,h3,summary{break-inside:avoid}
h2,h3,summary,h2+.subtitle{break-after:avoid}
:is(h2,h3,summary)::after{content:"";display:block;height:var(--lead,0pt)}
h2,h3,summary{margin-bottom:calc(-1*var(--lead,0pt))}
.landscape,.portrait{break-before:page;break-after:page}
:is(.landscape,.portrait)+h2{margin-top:0}
.landscape{page:landscape}
.portrait{page:portrait}
:is(.landscape,.portrait) h2{margin:0}
.scroll{overflow:visible}
}
`;
