// The platform APIs that pure layers may use. All are deterministic and available in both browsers and Node.js.
// Only src/tsconfig.pure.json includes this file; other code uses the platform's own types.

declare class TextEncoder {
  encode(text?: string): Uint8Array<ArrayBuffer>;
}

declare class TextDecoder {
  constructor(label?: "utf-8", options?: { readonly fatal?: boolean; readonly ignoreBOM?: boolean });
  decode(bytes?: ArrayBufferView | ArrayBuffer): string;
}

declare namespace WebAssembly {
  class Module {
    constructor(bytes: Uint8Array<ArrayBuffer>);
  }
  class Instance {
    constructor(
      module: Module,
      imports: Readonly<Record<string, Readonly<Record<string, (...numbers: number[]) => void>>>>,
    );
    readonly exports: object;
  }
  interface Memory {
    readonly buffer: ArrayBuffer;
  }
}

/** The bundler inlines the font as a data URL. */
declare module "*.woff2?inline" {
  const dataUrl: string;
  // biome-ignore lint/style/noDefaultExport: the bundler generates a default export.
  export default dataUrl;
}
