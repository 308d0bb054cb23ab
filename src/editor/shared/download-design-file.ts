import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { withStoredProducts } from "#src/core/inference/current-products.ts";
import { download, fileName } from "./download.ts";

export function downloadDesignFile(design: Design): void {
  download(fileName(design.name, "plimsoll.json"), printDesignFile(withStoredProducts(design)));
}
