import { embedFont } from "#src/io/svg/embed-font.ts";

/** Opens the browser's print dialog with an SVG on one page of its own size. Saving that as a PDF keeps the vectors. */
export async function printImage(svg: string): Promise<void> {
  const image = new Image();
  image.id = "printed-image";
  image.hidden = true;
  image.src = `data:image/svg+xml,${encodeURIComponent(await embedFont(svg))}`;
  await image.decode();
  // The Content Security Policy blocks `<style>` elements.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`@page{size:${image.naturalWidth}px ${image.naturalHeight}px;margin:0}
    @media print{
      :root,body{height:100%;background:none!important;color-scheme:light!important}
      body>*{display:none!important}
      #printed-image{display:block!important;width:100%;height:100%;object-fit:contain}
    }`);
  document.adoptedStyleSheets.push(sheet);
  document.body.append(image);
  const cleanUp = (): void => {
    image.remove();
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  };
  window.addEventListener("afterprint", cleanUp, { once: true });
  window.print();
}
