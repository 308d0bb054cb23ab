/**
 * The WebAssembly kernel, injected by the build. If it is empty, the kernel runs as JavaScript. The bundler would inline
 * a plain string, and the editor and the CLI couldn't share one copy.
 */
export const kernelBinary: { readonly base64: string } = { base64: "" };
