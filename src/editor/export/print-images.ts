import { embedFont } from "#src/io/svg/embed-font.ts";

/** Opens the browser's print dialog with each SVG on a page of its own size. Saving that as a PDF keeps the vectors. */
export async function printImages(svgs: readonly string[]): Promise<void> {
  const pages = document.createElement("div");
  pages.id = "printed-image";
  pages.hidden = true;
  // The Content Security Policy blocks `<style>` elements.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`@media print{
      :root,body{height:100%;overflow:visible!important;background:none!important;color-scheme:light!important}
      body>*{display:none!important}
      #printed-image{display:contents!important}
      #printed-image img{display:block;max-width:100%;break-inside:avoid}
      #printed-image :first-child{width:100%;height:100%;object-fit:contain}
      #printed-image img+img{break-before:page}
    }`);
  for (const [index, svg] of svgs.entries()) {
    const image = pages.appendChild(new Image());
    image.src = `data:image/svg+xml,${encodeURIComponent(await embedFont(svg))}`;
    await image.decode();
    // The first size is the default, for browsers that have one page size per document.
    const name = index === 0 ? "" : `image-${index}`;
    image.style.page = name;
    sheet.insertRule(`@page ${name}{size:${image.naturalWidth}px ${image.naturalHeight}px;margin:0}`);
  }
  document.adoptedStyleSheets.push(sheet);
  document.body.append(pages);
  const cleanUp = (): void => {
    pages.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  };
  window.addEventListener("afterprint", cleanUp, { once: true });
  window.print();
}
